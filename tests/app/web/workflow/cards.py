"""The edits that reach each outcome of the gallery's cards, and a real office to try them in."""

from pbj_rules import Desk
from pbj_rules.office.setup import create_blank_office

SETUP = {"daerah": "Kota Rimba", "alamat": ["Jalan Ulin 1"], "tempat": "Rimba", "laman_spse": "rimba.test"}
# For the cards that have no list to choose from.
TYPED = {
    "kuorum": ("fakta.jumlah_penawaran", ["3", "2"]),
    "penetapan": ("paket.pagu", ["100 miliar", "101 miliar"]),
    "penetapan-konsultansi": ("paket.pagu", ["10 miliar", "11 miliar"]),
    "daftar-hitam": ("penyedia[1].npwp", ["00.222.333.4-735.000", "00.111.222.3-735.000"]),
    "masa-audit": ("fakta.masa_audit_selesai", ["", "1 Desember 2031"]),
}


def open_real_office(folder):
    """Return the desk of an office that was just set up, and has no officials or units yet."""
    create_blank_office(folder)
    desk = Desk.open(folder)
    desk.settings.set_up("Admin", SETUP)
    return desk


def list_edits(office, card):
    """Return the place of a card's deciding input, and the texts to try there."""
    if card.id in TYPED:
        return TYPED[card.id]
    ((place, entry),) = card.masukan.items()
    fact = office.templates.regulations[-1].fakta[place.removeprefix("fakta.")]
    return place, list(entry.get("pilihan") or fact.nilai or ("ya", "tidak"))
