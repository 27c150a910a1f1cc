"""After any edit, a desk that remembers a package's last revision shows what a desk that remembers nothing shows."""

from contextlib import contextmanager
from random import Random
from unittest.mock import patch

import pytest

from pbj_rules import InputError, Office, with_values
from pbj_rules.office.edit_cache import EditCaches
from tests.app.packages.edits import choose_edit, list_printed
from tests.app.packages_in_work import TENDER, WHO, load_unnumbered
from tests.support.trials import scale, sizes, subset

SANCTION = {"nama": "PT Contoh Enam", "npwp": "00.666.777.8-735.000", "mulai": "2020-08-05", "selesai": "2021-08-01"}
EVALUATION_DAY = "isian.ba-evaluasi.tanggal"
# The winner's sanction begins on the day after the evaluation.
BEFORE_SANCTION = {
    "isian.jadwal": None,
    "daftar_hitam": [SANCTION],
    "penyedia[2].penawaran.memenuhi": None,
    EVALUATION_DAY: "2020-08-04",
}
# A sample, what is changed in it, and the papers that are issued before the edits.
PACKAGES = {
    "works": ("proses-utama/pengadaan-lengkap-jalan", {}, ()),
    "selection": ("proses-utama/seleksi-yang-diketik", {}, ()),
    "national-spk": ("pengadaan-langsung/spk-lengkap-barang", {}, ()),
    "issued-with-sanction": (
        TENDER,
        {"daftar_hitam": [SANCTION | {"nama": "PT Contoh Tujuh", "npwp": "00.777.888.9-735.000"}]},
        ("laporan-reviu-spek-rab", "hps", "rancangan-kontrak"),
    ),
    "tender": (TENDER, {}, ()),
    "before-sanction": (TENDER, BEFORE_SANCTION, ()),
    "issued-account": ("mulai/audit-30-hari", {"isian.surat-info-akun.tanggal": None}, ("surat-info-akun",)),
}
# Edits that reach a result by a side road, which a call of `note_read` must record.
AIMED_EDITS = {
    "sanction": ("before-sanction", {EVALUATION_DAY: "2020-08-05"}),
    "told-count": ("tender", {"isian.bahp.ringkasan": [{"hasil": "Sembilan penawaran memenuhi syarat."}]}),
    "twin": ("national-spk", {"isian.spk.nomor": "7/SPK/2026", "isian.kontrak.nomor": "8/SPK/2026"}),
    "shared-entry": ("national-spk", {"isian.kontrak.nomor": "7/SPK/2026"}),
    "decision-day": ("issued-account", {"isian.tanda-terima-surat.tanggal": "2020-09-21"}),
}
# A check that reads a paper only through a derived fact.
OWN_RULES = """
sejak: 2020-04-01
dasar_hukum: Pasal I Perbup 9/2020
fakta:
  - id: paket.masa_kontrak
    judul: Masa kontrak
    tipe: jumlah
    dari: [isian.kontrak.masa_hari]
    bawaan: 0
    pertanyaan: Berapa hari masa kontraknya?
  - {id: kontrak_panjang, judul: Kontrak panjang, tipe: ya-tidak, turunan: {jika: paket.masa_kontrak > 100}}
pemeriksaan:
  - {id: kontrak-panjang, tingkat: periksa, dasar: [hitungan], bila: kontrak_panjang = ya, pesan: Kontraknya panjang.}
"""


def begin_package(desk, name):
    sample, changes, issued = PACKAGES[name]
    file = with_values(load_unnumbered(sample), changes)
    if "rancangan-kontrak" in issued:
        file = with_values(file, {"isian.rancangan-kontrak": {}})
    number = desk.begin(file, WHO).id
    for paper in issued:
        desk.issue(number, WHO, paper)
    return number


@contextmanager
def forget_revisions():
    with patch("pbj_rules.app.packages.package.EDIT_CACHES", EditCaches()):
        yield


def read_views(program, number):
    """Return the package as a program gets it, with every paper's warnings, and as its page shows it."""
    return program.get(f"/api/kasus/{number}").json(), program.get(f"/paket/{number}").text


def compare_views(program, number, edit):
    """Return what the warm desk shows, if the empty one shows the same."""
    state, page = read_views(program, number)
    with forget_revisions():
        fresh_state, fresh_page = read_views(program, number)
    assert state == fresh_state, edit
    assert page == fresh_page, edit
    return state


def check_edit(desk, program, number, edit):
    before, _ = read_views(program, number)
    desk.fill(number, WHO, edit)
    after = compare_views(program, number, edit)
    shown = ("hasil", "naskah", "koreksi_tertunda")
    assert [after.get(key) for key in shown] != [before.get(key) for key in shown], "the edit shows nowhere"


@pytest.mark.parametrize("name", subset(AIMED_EDITS, slice(None, None, 3)))
def test_an_edit_reaches_what_reads_it_indirectly(desk, program, name):
    package, edit = AIMED_EDITS[name]
    check_edit(desk, program, begin_package(desk, package), edit)


def test_an_edit_reaches_an_own_check_through_a_derived_fact(own_folder, request):
    (own_folder / "aturan").mkdir(exist_ok=True)
    (own_folder / "aturan/masa-kontrak.yaml").write_text(OWN_RULES, "utf-8")
    desk, program = request.getfixturevalue("desk"), request.getfixturevalue("program")
    check_edit(desk, program, begin_package(desk, "tender"), {"isian.kontrak.masa_hari": 120})


@sizes("edits", 5, scale(15, 200))
@pytest.mark.parametrize(
    "name", subset(["works", "selection", "national-spk", "issued-with-sanction"], ["works", "national-spk"])
)
@pytest.mark.sample(2)
def test_random_edits_show_as_on_an_empty_desk(desk, program, name, edits):
    random, office = Random(f"{name} {edits}"), Office(desk.office())
    accepted = 0
    for step in range(edits):
        if step % 40 == 0:  # before too little of the sample is left
            number = begin_package(desk, name)
            file = compare_views(program, number, "none")["kasus"]
            printed = list_printed(office, file)
        edit = choose_edit(random, file, printed, office.templates.fields.papers)
        try:
            desk.fill(number, WHO, edit)
        except InputError:
            continue  # what a refused edit left in the cache shows after the next one
        file = compare_views(program, number, edit)["kasus"]
        accepted += 1
    assert accepted >= edits // 3
