"""Bills of quantities (RAB), pasted or uploaded."""

from pathlib import Path

from pbj_rules import Office
from pbj_rules.app.editor.pasting import parse_clipboard
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.incoming import load_source, read_rows
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.targets import target_named
from pbj_rules.office.model import get_parts
from pbj_rules.values.quantities import quantity_amount

INPUTS = Path(__file__).parents[1] / "support/imported_tables"
OFFICE = Office.open()
HPS = "isian.hps.rincian"
SECTION = "bagian"  # test_sections.py holds it
HEAD = "No|Uraian|Volume|Satuan|Harga Satuan|Jumlah\n"
ROW = "1|Galian|10|m3|100.000|1.000.000\n"
ORDER = "isian.nota-pesanan.rincian"


def paste(text, place=HPS, cursor="uraian"):
    pasted = parse_clipboard(text.replace("|", "\t"), Headings(None, target_named(get_parts(OFFICE), place)), cursor)
    return [tuple(value for key, value in row.items() if value is not None and key != SECTION) for row in pasted.rows]


def propose(content, place=HPS):
    """The rows and the account of the proposed sheet."""
    target, account = target_named(get_parts(OFFICE), place), Account()
    content = content.replace("|", "\t") if isinstance(content, str) else content
    tables = Headings(None, target).find_tables(load_source(content), account)
    return [record.value for record in read_rows(target, tables[:1], account)], " ".join(account.lines())


def add_up(rows):
    return sum(
        row.get("jumlah") or quantity_amount(row.get("volume", "0")) * row.get("harga_satuan", 0) for row in rows
    )
