"""Cases by the million: each becomes one line of JSON, whatever reads them and whatever the lines are written to.

`evaluate_batches` takes and gives Arrow record batches. It and `read_cases` need the extra ``bulk``.
"""

from pbj_rules.runtime.exports import export_lazily

# Lazy, since only the extra `bulk` brings Arrow.
__all__, __getattr__ = export_lazily(__name__, __file__, needs="pyarrow")
