"""Word papers of a result: rendered from the templates of ``doc_templates``, never edited by hand."""

from pbj_rules.runtime.exports import export_lazily

# Some of the names lie in higher layers, so modules of this package must not import from here.
__all__, __getattr__ = export_lazily(__name__, __file__)
