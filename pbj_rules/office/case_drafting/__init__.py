"""What the drafts of an evaluated case are made from: its planned dates, its papers and its profile."""

from typing import TYPE_CHECKING

from pbj_rules.runtime.deprecation import forward_old_names

if not TYPE_CHECKING:  # type checkers would accept any name
    __getattr__ = forward_old_names(__name__)
