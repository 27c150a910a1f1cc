"""pbj-rules: procurement SOPs as cited rules, and the official papers that their conclusions call for.

`engine` and `documents` are the library. `office` joins them to one office's files and store, and `app` and `cli`
are the application built on that.
"""

import sys

from pbj_rules.runtime.deprecation import MovedModuleFinder
from pbj_rules.runtime.exports import export_lazily

# A program that only renders a paper from the cache must not wait for the engine.
__all__, __getattr__ = export_lazily(__name__, __file__)

sys.meta_path.insert(0, MovedModuleFinder())
