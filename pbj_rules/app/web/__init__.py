"""The page of an office, and the same over HTTP for programs: installed with ``pbj-rules[web]``."""
