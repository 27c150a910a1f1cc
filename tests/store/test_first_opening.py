"""A store that another process creates while this one looks at it is not taken for a foreign database."""

import pytest
from sqlalchemy import NullPool, create_engine, event

from pbj_rules.store.upgrading import is_current, upgrade


@pytest.mark.parametrize("moment", range(1, 6))
def test_it_may_be_created_between_any_two_looks(tmp_path, moment):
    reader, creator = (create_engine(f"sqlite:///{tmp_path / 'berkas.sqlite'}", poolclass=NullPool) for _ in range(2))
    looks = []

    @event.listens_for(reader, "before_cursor_execute")
    def create_meanwhile(*arguments):
        looks.append(arguments)
        if len(looks) == moment:
            with creator.begin() as other:
                upgrade(other)

    with reader.connect() as connection:
        assert is_current(connection)
