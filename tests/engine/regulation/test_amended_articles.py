"""An article that is not transcribed is not taken for unamended, and each branch cites its own clause."""

import re
import shutil
from datetime import date

import pytest

from pbj_rules import RuleError
from pbj_rules.cli.main import main
from pbj_rules.engine.regulation.citations import Passage
from pbj_rules.engine.regulation.grounds import source_of
from pbj_rules.engine.regulation.laws import read_law
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.engine.regulation.missing_texts import find_missing_texts
from pbj_rules.runtime.resources import rules_directory

ORIGINAL, FIRST, SECOND, GUIDELINE = "perpres-16-2018", "perpres-12-2021", "perpres-46-2025", "peraturan-lkpp-3-2026"


@pytest.fixture
def rules(tmp_path):
    return shutil.copytree(rules_directory(), tmp_path / "hukum")


def read(folder):
    return read_law(folder / "naskah.txt", folder.name, folder.name, False)


def replace_section(folder, heading, replacement=""):
    file = folder / "naskah.txt"
    text, count = re.subn(rf"### {re.escape(heading)}\n(.+\n)+", replacement, file.read_text("utf-8"))
    assert count == 1
    file.write_text(text, "utf-8")


@pytest.mark.parametrize(("layer", "items"), [(FIRST, 38), (SECOND, 61)])
def test_list_covers_every_item_and_every_transcribed_article(layer, items):
    folder = rules_directory() / layer
    numbers = re.findall(r"^angka (\d+):", (folder / "perubahan.txt").read_text("utf-8"), re.MULTILINE)
    assert set(map(int, numbers)) == set(range(1, items + 1))
    law = read(folder)
    printed = {found[0] for heading in law.sections if (found := re.match(r"Pasal \d+[A-Z]?", heading))}
    assert printed - set(law.amended) == {"Pasal 1"}


def test_check_names_rules_whose_amended_text_is_missing_but_the_folder_loads(rules, capsys):
    replace_section(rules / FIRST, "Pasal 41 ayat (3)")
    replace_section(rules / FIRST, "Pasal 26 ayat (5)", "### Pasal 26 ayat (5)\n[huruf b tidak dimuat]\n")
    regulation = load_regulation(rules / FIRST)
    assert {problem.path for problem in find_missing_texts(regulation, rules / FIRST)} >= {
        "pengecualian batas-pengadaan-langsung",
        "dasar_pemeriksaan pasal-26-5b",
    }
    assert main(["check", str(rules / FIRST)]) == 2
    assert "Pasal 41 ayat (3), tetapi bunyi barunya belum dimuat" in " ".join(capsys.readouterr().err.split())
    (rules / FIRST / "perubahan.txt").unlink()  # as in a folder of an earlier release
    assert not list(find_missing_texts(regulation, rules / FIRST))


@pytest.mark.parametrize(
    ("place", "lacking"),
    [("Pasal 27 ayat (1) huruf a", True), ("Pasal 27A", False), ("Pasal 25", False), ("Pasal 1 angka 2", False)],
)
def test_only_listed_articles_are_lacking(place, lacking):
    assert read(rules_directory() / SECOND).lacks_amended_text(place) is lacking


def test_deleting_a_letter_does_not_repeal_the_article():
    law = read(rules_directory() / SECOND)
    assert not law.holds("Pasal 33", "Dihapus")
    assert law.holds("Pasal 72A", "Dihapus")


def test_list_reads_windows_text_and_names_a_bad_line(tmp_path):
    (tmp_path / "naskah.txt").touch()
    (tmp_path / "perubahan.txt").write_bytes(b"\xef\xbb\xbfPasal  4 diubah \r\n\r\n")
    assert read(tmp_path).amended == ("Pasal 4",)
    (tmp_path / "perubahan.txt").write_bytes(b"# daftar\nPasal 4 dan 5 diubah\n")
    with pytest.raises(RuleError, match="perubahan tidak terbaca") as error:
        read(tmp_path)
    assert error.value.problems[0].line == 2


@pytest.mark.parametrize(
    ("place", "words", "end"),
    [
        ("Pasal 33 ayat (2) huruf b", "melalui E-purchasing", date(2025, 4, 30)),
        ("Pasal 27 ayat (9)", "Kontrak Tahun Jamak", date(2021, 2, 2)),
        ("Pasal 33 ayat (5)", "Jaminan Pelaksanaan berlaku", None),
    ],
)
def test_a_basis_ends_with_its_words_but_not_with_its_capitals(engine, place, words, end):
    assert source_of(Passage(tempat=place, kutipan=words), engine.regulation).sampai == end


@pytest.mark.parametrize("layer", [ORIGINAL, FIRST, SECOND])
@pytest.mark.parametrize(("kind", "limit", "number"), [("barang", 10**11, 1), ("konsultansi", 10**10, 2)])
@pytest.mark.parametrize(("excess", "clause"), [(0, "Pasal 13 ayat (1) huruf c"), (1, "Pasal 9 ayat (1) huruf n")])
def test_winner_authority_cites_the_clause_of_its_kind(engine, layer, kind, limit, number, excess, clause):
    case = {"kasus": "x", "sop": "tender-seleksi", "tanggal": "2025-06-02", "regulasi": layer}
    facts = {"perubahan_dokumen": [], "jumlah_penawaran": 3, "sebab_gagal": "tidak-ada"}
    result = engine.evaluate(case | {"paket": {"jenis": kind, "pagu": limit + excess}, "fakta": facts})
    (decision,) = (one for one in result.keputusan if one.id == "penetap-pemenang")
    assert decision.sumber.pasal.startswith(f"{clause} angka {number} ")
    assert f"Rp{limit:_},00".replace("_", ".") in decision.kutipan


@pytest.mark.parametrize(
    ("layer", "rule", "clause"),
    [
        (FIRST, "pengadaan-langsung-melampaui-konsultansi", "Pasal 41 ayat (2)"),
        (SECOND, "pengadaan-langsung-melampaui-konsultansi", "Pasal 41 ayat (6)"),
        (SECOND, "pengadaan-langsung-cukup", "Pasal 38 ayat (3) huruf a"),
        (SECOND, "pengadaan-langsung-cukup-konstruksi", "Pasal 38 ayat (3) huruf b"),
        (GUIDELINE, "pelaku-usaha-lokal-ya", "Lampiran II 1.1 huruf a"),
        (GUIDELINE, "pelaku-usaha-lokal-provinsi", "Lampiran II 1.1 huruf c"),
        (GUIDELINE, "pelaku-usaha-lokal-tidak", "Lampiran II 1.1 huruf c"),
    ],
)
def test_branch_cites_its_own_clause(engine, layer, rule, clause):
    decisions = (decision for row in engine.regulations[layer].rows() for decision in row.keputusan)
    (citation,) = (branch.citation for one in decisions for branch in one.cabang if branch.aturan == rule)
    assert citation.sumber.article(citation.kutipan).tempat == clause


def test_no_check_basis_lapses_by_mere_rewording(engine):
    """A check whose basis has lapsed no longer holds back a final paper."""
    regulation = engine.regulation
    for name in ("7-2a", "7-2e", "7-2f", "27-9", "30-2", "31-1", "32-1", "33-1", "33-3", "39", "41", "44-5", "54-2"):
        sources = [source_of(passage, regulation) for passage in regulation.dasar_pemeriksaan[f"pasal-{name}"].menurut]
        for year in (2020, 2022, 2026):
            assert any(source.in_force(date(year, 6, 1)) for source in sources), (name, year)
