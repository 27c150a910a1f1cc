"""A one-column table, for tests of the value parsers."""

from pbj_rules.values.columns import ColumnScanner


def infer_convention(kind, heading, cells):
    """Return the convention of a column that stands alone."""
    column = ColumnScanner(kind, heading)
    for cell in cells:
        column.add(cell)
    return column.convention()
