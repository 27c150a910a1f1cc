"""Bills as people paste them."""

from pbj_rules.app.editor.pasting import parse_clipboard
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.targets import target_named
from pbj_rules.office.model import get_parts
from tests.importing.bills import HPS, OFFICE

HEAD = "Uraian|Volume|Satuan|Harga Satuan|Jumlah\n"
ITEMS = HEAD + "Kertas A4|40|rim|60000|2400000\nTinta|6|botol|110000|660000\nMap|100|lembar|3000|300000\n"
VAT = ITEMS + "Sub Total||||3360000\nVAT 11%||||369600\nGrand Total||||3729600"
INVOICE = HEAD + "Kertas A4|40|rim|50.000|2.000.000\nPulpen|20|lusin|25.000|500.000\n"
INVOICE += "Subtotal||||2.500.000\nPPN 11%||||275.000\nTotal||||2.775.000"


def paste(text, place=HPS, *replies):
    """Return a pasted table. Each reply answers the first question that is open by then."""
    headings, given = Headings(None, target_named(get_parts(OFFICE), place)), {}
    pasted = parse_clipboard(text.replace("|", "\t"), headings, "uraian")
    for reply in replies:
        given[pasted.unanswered[0].key] = reply
        pasted = parse_clipboard(text.replace("|", "\t"), headings, "uraian", replies=given)
    return pasted
