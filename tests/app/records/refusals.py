"""The error of a call that must be refused."""

import pytest

from pbj_rules import InputError


def refuse(call, *arguments, **options):
    with pytest.raises(InputError) as refused:
        call(*arguments, **options)
    return refused.value.problems[0].kode
