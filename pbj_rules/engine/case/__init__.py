"""The case model: its parts, and how it is written to a file."""

from pbj_rules.runtime.deprecation import forward_old_names

__getattr__ = forward_old_names(__name__)
