"""An office: its rules, templates, profile and store, and the cases prepared with them."""

from typing import TYPE_CHECKING

from pbj_rules.runtime.deprecation import forward_old_names

if not TYPE_CHECKING:  # type checkers would accept any name
    __getattr__ = forward_old_names(__name__)
