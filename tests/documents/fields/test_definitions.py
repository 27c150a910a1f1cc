"""An office overrides a definition once, and papers and checks both follow."""

import re
import shutil
from pathlib import Path

import pytest

from pbj_rules import InputError, Office, RuleError
from pbj_rules.documents.checks.checking import Checks
from pbj_rules.documents.fields.blanks import Blank, Blanks
from pbj_rules.documents.fields.filling import Filler
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.papers.parties import bidders, holder_of
from pbj_rules.engine.result import SLIPS
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import templates_directory
from tests.documents.checks.deadlines import EARLY, build_case, find_ids
from tests.documents.checks.packages import OFFICE

CASE = {"kasus": "uji", "sop": "tender-seleksi", "tanggal": "2020-06-01"}
OTHER = {"nama": "CV Lain", "penawaran": {"harga": 990}}


def open_office(folder, text):
    shutil.copy(templates_directory() / "profil/contoh.yaml", folder / "profil.yaml")
    shutil.copy(templates_directory() / "profil/logo.png", folder)
    (folder / "definisi.yaml").write_text(text, encoding="utf-8")
    return Office.open(folder)


@pytest.mark.parametrize(
    ("override", "bid", "others", "price"),
    [
        ("", {}, [], 900),
        ("", {}, [OTHER], None),
        ("", {"gugur": "terlambat"}, [], None),
        ("", {"peringkat": 1, "harga_terkoreksi": 800}, [OTHER], 800),
        ("", {"harga_terkoreksi": 800, "harga_negosiasi": 700}, [], 700),
        ("pemenang: {peserta_tunggal: tidak}", {}, [], None),
        ("harga: {akhir: [harga]}", {"harga_negosiasi": 700}, [], 900),
    ],
)
def test_papers_and_checks_share_winner_and_price(tmp_path, override, bid, others, price):
    office = open_office(tmp_path, override) if override else OFFICE
    firms = [*others, {"nama": "CV Satu", "penawaran": {"harga": 900, **bid}}]
    case = office.engine.read(CASE | {"penyedia": firms, "isian": {"kontrak": {"nilai": 5000}}})
    printed = bidders(case, Filler(Blanks()), {}, office.templates.definitions)["pemenang"]["harga"]
    findings = [finding for finding in office.check(case) if finding.id not in SLIPS]  # no package costs Rp900
    checked = [finding.pesan for finding in findings if "isian.kontrak.nilai" in finding.tempat]
    assert (None if isinstance(printed, Blank) else printed) == price
    assert [f"Rp{price}" in message for message in checked] == ([True] if price else [])


def test_the_documented_overrides_take_effect(tmp_path):
    page = (Path(__file__).parents[3] / "docs/hukum/templat.md").read_text(encoding="utf-8")
    overrides = re.findall(r"```yaml\n# kantor/definisi.yaml\n(.*?)```", page, re.DOTALL)
    office = open_office(tmp_path, "".join(overrides))
    assert find_ids(build_case("Setor amplop"), office) == [EARLY]

    signed = office.engine.read(CASE | {"pejabat": {"kpa": {"nama": "Ani"}, "ppk": {"nama": "Budi"}}})
    assert [holder_of(signed, one.profile, "pejabat_penandatangan_kontrak", ()) for one in (OFFICE, office)] == [
        "ppk",
        "kpa",
    ]

    papers = {"bapp": {"nomor": "9-PBJ-2020", "tanggal": "2020-06-02"}}
    papers["bahp"] = {"nomor": "8-PBJ-2020", "tanggal": "2020-06-09"}
    assert ["nomor-urut-mundur" in find_ids(CASE | {"isian": papers}, one) for one in (OFFICE, office)] == [False, True]

    hps = {"rincian": [{"jumlah": 1000}], "keuntungan_overhead": 100, "ppn": 100}
    priced = CASE | {"paket": {"hps": 1100}, "isian": {"hps": hps}}
    assert ["hps-jumlah-seluruhnya" in find_ids(priced, one) for one in (OFFICE, office)] == [True, False]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("pejabat: {pengesah: kepala_ukpb}", "peran `kepala_ukpb` tidak dikenal"),
        ("pejabat: {pengganti: {pkk: kpa}}", "peran `pkk` tidak dikenal"),
        ("pejabat: {penetap_bawaan: ppk}", "tidak ada di bawah `penetap`"),
        ("naskah: {bertanggal_kasus: [bap]}", "naskah `bap` tidak dikenal"),
        ("harga: {akhir: [harga_negosiasi]}", "tidak berakhir dengan `harga`"),
        ("nomor: {urutan: ['{no}/{tahun}']}", "`{no}` tidak dikenal"),
        ("nomor: {urutan: ['*/{tahun}']}", "harus memuat {urut}"),
        ("jadwal: {perubahan: {tahap: adendum.perubahan.bagian}}", "daftar yang sama"),
        ("besaran: {batas_penawaran: {nilai: [{nilai: paket.hps}]}}", "berjenis `rupiah`"),
        ("besaran: {batas_penawaran: {nilai: [{nilai: bapp.tangal}]}}", "bapp.tangal"),
        ("pemenag: {}", "pemenag"),
    ],
)
def test_a_wrong_definition_is_refused_with_file_and_line(tmp_path, text, message):
    with pytest.raises((InputError, RuleError)) as raised:
        open_office(tmp_path, f"# kantor\n{text}\n").check(CASE)
    (problem,) = raised.value.problems
    assert message in problem.message
    assert (problem.file, problem.line) == (str(tmp_path / "definisi.yaml"), 2)


def test_a_template_folder_without_definitions_uses_the_shipped_ones(tmp_path):
    skipped = shutil.ignore_patterns("definisi.yaml", "*.docx")
    folder = TemplateFolder(shutil.copytree(templates_directory(), tmp_path / "lama", ignore=skipped))
    checks = Checks(OFFICE.engine.regulation, folder, lambda: get_parts(OFFICE).calendar)
    assert [one.id for one in checks.failed(OFFICE.engine.read(build_case()))] == [EARLY]


def test_the_schedule_dates_a_stage_by_its_spse_name():
    stages = [{"tahap": name} for name in ("Pemasukan penawaran", "Upload Dokumen Penawaran", "Masa sanggah banding")]
    case = OFFICE.engine.read(CASE | {"isian": {"jadwal": {}, "jadwal-pemilihan": {"tahapan": stages}}})
    ours, spse, other = (row["selesai"] for row in OFFICE.planned(case).isian["jadwal-pemilihan"]["tahapan"])
    assert ours is not None
    assert (spse, other) == (ours, None)


def test_a_national_layer_keeps_the_short_title_of_its_base():
    laws = get_parts(OFFICE).library.values()
    assert {OFFICE.templates.definitions.shorten_title(law) for law in laws} == {"Perbup 21/2020"}
