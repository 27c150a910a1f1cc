"""An office: its rules, templates, profile and store, and the cases prepared with them."""

from pbj_rules.runtime.deprecation import forward_old_names

__getattr__ = forward_old_names(__name__)
