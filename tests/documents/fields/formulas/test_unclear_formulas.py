"""An office with unclear formulas and tags opens. Its check fails, and only the papers that need one are refused."""

import pytest

from pbj_rules import InputError, Office
from pbj_rules.app.desk import Desk
from pbj_rules.runtime.resources import samples_directory
from tests.app.packages_in_work import WHO
from tests.documents.fields.formulas.offices import build_case, read_line, render_paper, run_command, write_trial_office

# By the id of its paper: a formula, and a part of the clear spelling.
FORMULAS = {
    "koma-faktor": ("hitung: {kali: [fakta.harga, 1,5], bagi: [100]}", "kali 1,5"),
    "koma-nol": ("hitung: {kali: [fakta.harga, 0,5], bagi: [100]}", "kali 0,5"),
    "koma-pembagi": ("hitung: {tambah: [fakta.harga], bagi: [1,11]}", "dibagi 1,11"),
    "koma-syarat": ("tabel: {baris: [{bila: {fakta.volume: [2,5]}, maka: 1}, {maka: 0}]}", '`"2,5"`'),
    "lama-kerja": ("tanggal: {sesudah: fakta.awal, hari: parameter.masa}", "tulis `hari kerja`"),
    "lama-bulan": ("tanggal: {sesudah: fakta.awal, hari: parameter.pelihara}", "tulis `bulan`"),
    "lama-satuan": ("hitung: {tambah: [fakta.muatan, fakta.batas]}", "samakan `satuan:`"),
    "bagi-seratus": ("nilai: fakta.harga kali parameter.ppn dibagi 100", "tulis `100%`"),
    "bagi-tarif": ("nilai: fakta.harga kali parameter.ppn dibagi 111", "`dibagi 111%`"),
    "bagi-setahun": ("nilai: fakta.harga kali parameter.ppn dibagi 1200", "`dibagi 12`"),
    "tambah-seratus": ("nilai: fakta.harga kali (100 + parameter.ppn) dibagi 100", "tulis `100%`"),
    "dua-satuan": ("nilai: fakta.muatan + fakta.batas", "samakan `satuan:`"),
    "banding-satuan": ("nilai: fakta.muatan > fakta.batas", "samakan `satuan:`"),
    "bulan-hari": ("nilai: fakta.awal + parameter.pelihara hari", "tulis `bulan`"),
    "kerja-kalender": ("nilai: fakta.awal + parameter.masa hari kalender", "tulis `hari kerja`"),
    "selisih-kalender": (
        "nilai: (hari kalender dari fakta.awal sampai fakta.akhir) dikurangi parameter.masa",
        "`hari kerja dari …",
    ),
    "satuan-berubah": ("nilai: fakta.awal + parameter.tenggang hari", "satuan `tenggang` berubah"),
}
TAGS = {
    "tag-koma": ("{% if fakta.volume > 2,6 %}besar{% else %}kecil{% endif %}", "`2.6`"),
    "tag-elif": ("{% if fakta.volume > 9 %}besar{% elif fakta.volume > 2,7 %}sedang{% endif %}", "`2.7`"),
    "tag-kurung": ("{% if (fakta.volume > 2,8) %}besar{% endif %}", "`2.8`"),
    "tag-sebaris": ("{{ 'besar' if fakta.volume > 2,9 else 'kecil' }}", "`2.9`"),
}
REFUSED = FORMULAS | TAGS
AMENDMENT = """sejak: 2027-01-01
dasar_hukum: Perbup 1/2027
parameter: [{id: tenggang, nilai: 7, satuan: hari kerja}]
"""
BESIDE = """turunan:
  salah: {nilai: fakta.harga kali parameter.ppn dibagi 100}
  benar: {nilai: fakta.harga kali parameter.ppn}
  lanjutan: {nilai: salah + benar}
"""


def build_paper(formula):
    """Return a line that prints a formula in the form of its kind, and the field file."""
    form = "angka"
    if "fakta.harga" in formula:
        form = "rupiah"
    elif "fakta.awal +" in formula or "sesudah" in formula:
        form = "tanggal"
    elif ">" in formula:
        form = "ya_tidak"
    return f"{{{{ z | {form} }}}}", f"turunan:\n  z: {{{formula}}}\n"


PAPERS = {
    **{paper: build_paper(formula) for paper, (formula, _) in FORMULAS.items()},
    **{paper: (tag, "") for paper, (tag, _) in TAGS.items()},
    "tag-titik": ("{{ fakta.harga + 150.000 }}", ""),
    "nota-lain": build_paper("nilai: fakta.harga kali parameter.ppn"),
    "nota-lanjutan": ("{{ lanjutan | rupiah }}", BESIDE),
    "nota-benar": ("{{ benar | rupiah }}", BESIDE),
}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return write_trial_office(tmp_path_factory.mktemp("rumus") / "kantor", PAPERS, {"aturan/ubah.yaml": AMENDMENT})


@pytest.fixture(scope="module")
def office(folder):
    return Office.open(folder)


@pytest.fixture(scope="module")
def checked(folder):
    return run_command("check", "--kantor", folder)


@pytest.mark.parametrize("paper", REFUSED)
def test_the_check_fails_with_the_file_and_the_clear_spelling(checked, paper):
    status, printed = checked
    place = f"{paper}.yaml:2: " if paper in FORMULAS else f"{paper}.docx: "
    errors = [line for line in printed.splitlines() if place in line and not line.startswith("Peringatan")]
    assert status == 2
    assert len([error for error in errors if REFUSED[paper][1] in error]) == 1, errors


@pytest.mark.parametrize("final", [False, True], ids=["draft", "final"])
@pytest.mark.parametrize("paper", REFUSED)
def test_the_paper_that_needs_it_is_refused(office, paper, final):
    with pytest.raises(InputError) as refusal:
        render_paper(office, paper, final=final)
    assert REFUSED[paper][1] in str(refusal.value)


def test_a_paper_that_reads_it_through_another_formula_is_refused(office):
    with pytest.raises(InputError, match="rumus `salah` tidak jelas"):
        render_paper(office, "nota-lanjutan", final=True)


@pytest.mark.parametrize("paper", ["nota-lain", "nota-benar"])
def test_a_paper_that_does_not_need_it_is_issued(office, paper):
    assert read_line(render_paper(office, paper, final=True)) == "Rp12.210.000,00"


def test_a_dotted_number_in_a_tag_fails_the_check_and_marks_its_paper(office, checked):
    assert any("tag-titik.docx" in line and "`150000`" in line for line in checked[1].splitlines())
    assert any("`150000`" in str(warning) for warning in render_paper(office, "tag-titik").peringatan)


@pytest.mark.parametrize(
    "formula",
    [
        "nilai: fakta.awal + parameter.tenggang hari kerja",
        "tanggal: {sesudah: fakta.awal, hari: parameter.tenggang, hari_kerja: true}",
    ],
)
def test_a_formula_cannot_follow_a_unit_that_changes_on_a_day(tmp_path, formula):
    change = "{sejak: 2030-01-01, dasar_hukum: SK 1/2030, parameter: [{id: tenggang, satuan: hari kerja, nilai: 7}]}"
    papers = {"nota": ("{{ batas | tanggal }}", f"turunan:\n  batas:\n    {formula}\n")}
    office = Office.open(write_trial_office(tmp_path / "kantor", papers, {"aturan/ubah.yaml": change}))
    with pytest.raises(InputError, match="berubah menurut tanggal"):
        render_paper(office, "nota", final=True)


def test_an_unclear_scoring_refuses_only_a_case_with_bids(tmp_path):
    scoring = "penilaian: {turunan: {ambang: {nilai: hps kali 80% dibagi 100}}}"
    office = Office.open(write_trial_office(tmp_path / "kantor", {"nota": ("Isi", "")}, {"isian.yaml": scoring}))
    assert read_line(render_paper(office, "nota", final=True)) == "Isi"
    for _ in ("first", "cached"):
        with pytest.raises(InputError, match=r"rumus `ambang` tidak jelas.*tulis `100%`"):
            office.render(samples_directory() / "mulai/kuorum-terpenuhi.yaml", only=["bahp"])


def test_a_check_that_needs_it_refuses_the_case_and_holds_a_stored_paper(tmp_path):
    check = "pemeriksaan: [{id: mahal, tingkat: salah, dasar: [hitungan], bila: nota.lanjutan > Rp1, pesan: Mahal.}]"
    papers = {"nota": ("{{ benar | rupiah }}", BESIDE)}
    folder = write_trial_office(tmp_path / "kantor", papers, {"aturan/mahal.yaml": check})
    with pytest.raises(InputError, match="rumus `salah` tidak jelas"):
        render_paper(Office.open(folder), "nota", final=True)

    desk = Desk.open(folder)
    with pytest.raises(InputError, match="rumus `salah` tidak jelas"):
        desk.issue(desk.begin(build_case("nota"), WHO).id, WHO, "nota")
