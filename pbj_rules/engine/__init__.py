"""The rules engine: a case and a regulation go in, cited decisions come out. It knows no Word file or store."""

from pbj_rules.runtime.deprecation import forward_old_names

__getattr__ = forward_old_names(__name__)
