"""The rules engine: a case and a regulation go in, cited decisions come out. It knows no Word file or store."""

from typing import TYPE_CHECKING

from pbj_rules.runtime.deprecation import forward_old_names

if not TYPE_CHECKING:  # type checkers would accept any name
    __getattr__ = forward_old_names(__name__)
