"""The case model: its parts, and how it is written to a file."""

from typing import TYPE_CHECKING

from pbj_rules.runtime.deprecation import forward_old_names

if not TYPE_CHECKING:  # type checkers would accept any name
    __getattr__ = forward_old_names(__name__)
