"""No word list decides money by itself. Each is made to match and to miss, and the drafts are compared."""

from fnmatch import fnmatchcase
from unittest.mock import patch

import pytest

from pbj_rules import Office, with_values
from pbj_rules.documents.fields.decision_table import TableRow
from pbj_rules.runtime.resources import templates_directory
from tests.journeys.guesses.cases import KIND, load_sample, order, purchase, works
from tests.journeys.guesses.exemptions import EXEMPTIONS, is_exempted
from tests.journeys.guesses.questions import PLAIN, QUESTIONS
from tests.journeys.guesses.word_lists import collect_word_lists, describe_harm, draft
from tests.support.yaml_files import load_yaml

NAMES = collect_word_lists()
# Every payment reads these dozens of lists, so each is flipped only in the first case that reads it.
FLIPPED_ONCE = ("teks:", "sumber_dana:")
GUESSING = ("method that denies the catalogue", "last instalment of maintenance works", "penalty that matches no word")
SERVICE = {"paket.jenis": "jasa-lainnya", KIND: "jasa biasa", "penyedia[1].perorangan": None}
RENT = SERVICE | {
    "isian.nota-pesanan.rincian[1].uraian": "Sewa tenda",
    "isian.belanja.penanda_tangan": "PPK dan bendahara",
}
EXCUSED = {"alasan.jaminan-pelaksanaan-tidak-diminta": "Keadaan darurat"}
CLAIMS = {
    "isian.surat-jaminan": [
        {"tanggal": "2020-08-03", "jenis": "uang muka", "sebab_pencairan": "penyedia lalai"},
        {"tanggal": "2020-08-04", "jenis": "pelaksanaan", "sebab_pencairan": "penyedia lalai"},
    ]
}


def list_cases():
    """Return cases with the papers to draft. None lacks more than the one answer that it is about."""
    cases = [
        (purchase(), ["kuitansi"]),
        (purchase(SERVICE), ["kuitansi"]),
        (purchase(RENT), ["kuitansi"]),
        (load_sample("spk-lengkap-konstruksi-diulang"), ["ba-pembayaran"]),
        (works(), ["spk"]),
        (order(), ["ba-pembayaran"]),
        (PLAIN["regular months of two services"][0], ["ba-pembayaran.2"]),
        (load_sample("tender-yang-diketik"), ["penetapan-metode", "ba-evaluasi", "sppbj"]),
        (load_sample("tender-yang-diketik"), ["permohonan-pemilihan"]),
        (with_values(purchase(), {"isian.daftar-hadir": {"acara": "Rapat"}}), ["daftar-hadir"]),
        (with_values(load_sample("tender-yang-diketik"), EXCUSED), ["sppbj"]),
        (load_sample("kontrak-sampai-pembayaran"), ["surat-jaminan"]),
        (with_values(load_sample("pengadaan-lengkap-barang"), {"isian.cek-anggaran": {}}), ["cek-anggaran"]),
        (with_values(load_sample("kontrak-sampai-pembayaran"), CLAIMS), ["surat-jaminan", "ba-pembayaran.2"]),
    ]
    for name in GUESSING:
        question = QUESTIONS[name]
        cases.append((question.case, [question.paper]))
        cases.append((with_values(question.case, question.answers), [question.paper]))
    return cases


def flip_word_lists(cases):
    """Return, by the words of each list that the cases read, what it decides by itself."""
    office = Office.open()
    harms = {}
    for case, papers in cases:
        plain = draft(office, case, papers)
        for words, results in plain.results.items():
            if words in harms and NAMES[words].startswith(FLIPPED_ONCE):
                continue
            matched = plain if results == {True} else draft(office, case, papers, {words: True})
            missed = plain if results == {False} else draft(office, case, papers, {words: False})
            harms[words] = harms.get(words) or describe_harm(matched, missed)
    return harms


@pytest.fixture(scope="module")
def harms():
    return flip_word_lists(list_cases())


def test_the_cases_read_every_word_list(harms):
    assert [name for words, name in NAMES.items() if words not in harms] == []


def test_no_word_list_decides_by_itself(harms):
    unexcused = []
    for words, harm in harms.items():
        if harm and not is_exempted(NAMES[words]):
            unexcused.append(f"{NAMES[words]}, of {len(words)} words: {harm}")
    assert not unexcused, "\n".join(unexcused)


def test_each_exempted_word_list_needs_its_exemption(harms):
    harmful = [NAMES[words] for words, harm in harms.items() if harm]
    for pattern in EXEMPTIONS:
        assert ":" not in pattern or any(fnmatchcase(name, pattern) for name in harmful), pattern


def test_the_attendance_list_knows_the_ppk_by_the_names_that_signatures_use():
    roles = load_yaml((templates_directory() / "definisi.yaml").read_text("utf-8"))["pejabat"]
    assert NAMES[tuple(roles["selaku"]["ppk"])].startswith("ppk.jabatan:")


def test_it_notices_a_row_that_does_not_say_what_it_guesses():
    question = QUESTIONS["last instalment of maintenance works"]
    with patch.object(TableRow, "note_guesses"):
        harms = flip_word_lists([(question.case, [question.paper])])
    assert [NAMES[words] for words, harm in harms.items() if harm] == ["termin.tahapan: retensi"]
