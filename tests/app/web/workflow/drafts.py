"""A package of which little is known, and the values that fill its papers."""

from __future__ import annotations

from pbj_rules.app.desk import Desk
from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.documents.forms.form import FormValue
from tests.support.answering import issue_stored

WHO = "Staf Contoh"
# What somebody types who knows nothing but what kind of value is asked for.
TYPED = {
    "tanggal": "1/4/2020",
    "rupiah": "800 juta",
    "jumlah": "1",
    "bilangan": "10",
    "ya-tidak": "ya",
    "nip": "000000000000000101",
    "npwp": "000000000000001",
    "ukuran": "10 unit",
}


def issue(desk: Desk, package: int, paper: str) -> None:
    """Fills in a paper and issues it, with a reason for whatever a check says or the gate asks."""
    sheet, clerk = Sheet(desk.package(package), paper), Filling(desk, package, paper, WHO)
    while place := next(iter((*sheet.blanks, *(one.place for one in sheet.waits_for))), ""):
        values = {**sheet.form.values, **{one.place: one for one in sheet.unseen}}
        sheet = clerk.type({place: typed(values[place])}, {})
        assert place not in sheet.blanks
    results = [place for place in sheet.form.unstated if place.endswith(".penawaran.memenuhi")]
    guesses = {place: sheet.form.unstated[place] for place in sheet.unchosen}
    counts = {place: TYPED["bilangan"] for place in guesses if place.endswith(".setara")}  # its guess is in words
    desk.fill(package, WHO, guesses | counts | dict.fromkeys(results, True))
    clerk.explain({one.id: "Isinya hanya contoh" for one in sheet.held_back_by})
    issue_stored(desk, package, WHO, [paper])


def typed(one: FormValue) -> str:
    return one.choices[0] if one.choices else TYPED.get(one.kind, "Contoh")


def begin(desk, **facts):
    about = {"nama": "Jembatan", "jenis": "konstruksi", "perangkat_daerah": "Dinas Rekaan"}
    case = {"kasus": "a", "sop": "pelaksanaan-kontrak", "tanggal": "2020-04-01", "paket": about}
    return desk.begin(case | {"fakta": {"hasil_disetujui": True, **facts}}, WHO)
