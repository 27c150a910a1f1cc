"""The demo prints what the engine decided, also after the edits that the samples invite."""

import logging
import re
import runpy
from pathlib import Path

import pytest

from pbj_rules import Office
from tests.documents.papers.outcomes.choosing import list_values
from tests.documents.papers.outcomes.stories import LAWS
from tests.documents.reading_word import whole_text
from tests.samples.first.edits import FOLDER, SAMPLES

DEMO = runpy.run_path(str(FOLDER.parent / "demo.py"))
UNEDITED = {
    "kuorum-terpenuhi": "kuorum-penawaran = terpenuhi",
    "kuorum-gagal": "kuorum-penawaran-perpanjangan = gagal",
    "pemenang-oleh-pokja": "penetap-pemenang = pokja",
    "pemenang-oleh-pa": "penetap-pemenang = pa-kpa",
    "daftar-hitam-bersih": "daftar-hitam = tidak-masuk",
    "daftar-hitam-ditolak": "daftar-hitam = masuk",
    "audit-30-hari": "masa-audit = default-30-hari",
    "audit-sesuai-surat-tugas": "masa-audit = sesuai-surat-tugas",
}
THIRD_BID = (r"jumlah_penawaran_perpanjangan: 2", "jumlah_penawaran_perpanjangan: 3")
THIRD_FIRM = (r"^#(?=  )", "")
NO_FAILURE = (r"^  ba-tender-gagal:\n(?:    .*\n)+", "")
TWO_BIDS = (r"jumlah_penawaran: 3", "jumlah_penawaran: 2")
TWO_FIRMS = (r"^  - nama: PT Contoh Delapan\n(?:    .*\n)+", "")
RAISED_BUDGET = (r"pagu: Rp8\.000\.000\.000", "pagu: Rp100.000.000.001")
# A sample, its edits as patterns and replacements, what the demo then prints, and words of a paper that it names.
INVITED = {
    "later-letter": (
        "audit-30-hari",
        [(r"surat-info-akun: \{tanggal: 2020-09-14", "surat-info-akun: {tanggal: 2020-09-21")],
        ["masa-audit = default-30-hari", "21 Oktober 2020"],
        "sampai dengan 21 Oktober 2020",
    ),
    "no-end-date": (
        "audit-sesuai-surat-tugas",
        [(r"^  masa_audit_selesai: .*\n", "")],
        ["masa-audit = default-30-hari", "14 Oktober 2020"],
        "sampai dengan 14 Oktober 2020",
    ),
    "listed-npwp": (
        "daftar-hitam-bersih",
        [(r"00\.999\.111\.2", "00.222.333.4"), ("CV Contoh Sembilan", "CV Contoh Dua")],
        ["daftar-hitam = masuk", "registration is refused"],
        "00.222.333.4-735.000 masuk dalam daftar hitam",
    ),
    "ended-sanction": (
        "daftar-hitam-ditolak",
        [(r"selesai: 2021-03-31", "selesai: 2020-09-20")],
        ["daftar-hitam = tidak-masuk", "registration goes on"],
        "tidak masuk dalam daftar hitam",
    ),
    "third-bid-alone": ("kuorum-gagal", [THIRD_BID], ["kuorum-penawaran-perpanjangan = terpenuhi", "Tertahan:"], ""),
    "third-bid-and-firm": ("kuorum-gagal", [THIRD_BID, THIRD_FIRM], ["kuorum-penawaran-perpanjangan = terpenuhi"], ""),
    "third-bid-in-full": (
        "kuorum-gagal",
        [THIRD_BID, THIRD_FIRM, NO_FAILURE],
        ["kuorum-penawaran-perpanjangan = terpenuhi"],
        "peringkat pertama adalah PT Contoh Enam",
    ),
    "lower-price": (
        "kuorum-terpenuhi",
        [(r"harga: Rp2\.318\.000\.000", "harga: Rp2.100.000.000")],
        ["kuorum-penawaran = terpenuhi"],
        "peringkat pertama adalah PT Contoh Tujuh",
    ),
    "two-bids-alone": ("kuorum-terpenuhi", [TWO_BIDS], ["kuorum-penawaran = kurang"], ""),
    "two-bids-in-full": (
        "kuorum-terpenuhi",
        [TWO_BIDS, TWO_FIRMS],
        ["kuorum-penawaran = kurang", "Menunggu: fakta.jumlah_penawaran_perpanjangan"],
        "",
    ),
    "at-the-threshold": (
        "pemenang-oleh-pa",
        [(r"pagu: Rp120\.000\.000\.000", "pagu: Rp100.000.000.000")],
        ["penetap-pemenang = pokja", "(Pokja) names the winner"],
        "sehingga pemenang ditetapkan oleh Kelompok Kerja",
    ),
    "above-the-threshold": (
        "pemenang-oleh-pokja",
        [RAISED_BUDGET, (r"^kasus:", "alasan: {jumlah-uang-tidak-wajar: Pagunya memang sebesar itu}\nkasus:")],
        ["penetap-pemenang = pa-kpa", "(PA/KPA) names the winner", "Rp100.000.000.001"],
        "sehingga pemenang ditetapkan oleh Pengguna Anggaran",
    ),
}


@pytest.fixture
def run_demo(tmp_path, monkeypatch, capsys, caplog):
    """Runs the demo on some samples, given as texts by name, and returns what it printed."""
    caplog.set_level(logging.WARNING, "pbj_rules")  # restores the level that the demo sets

    def run(texts):
        questions = {}
        for question, (decisions, samples) in DEMO["QUESTIONS"].items():
            questions[question] = (decisions, [sample for sample in samples if sample in texts])
        for sample, text in texts.items():
            (tmp_path / f"{sample}.yaml").write_text(text, "utf-8")
        monkeypatch.setitem(DEMO["main"].__globals__, "SAMPLES", tmp_path)
        monkeypatch.setitem(DEMO["main"].__globals__, "QUESTIONS", questions)
        DEMO["main"](tmp_path / "keluaran")
        return capsys.readouterr().out

    return run


def edit_sample(sample, edits=()):
    text = (FOLDER / f"{sample}.yaml").read_text("utf-8")
    for pattern, replacement in edits:
        text, count = re.subn(pattern, replacement, text, flags=re.MULTILINE)
        assert count, f"{sample} no longer has {pattern}"
    return text


def join_lines(text):
    return " ".join(text.split())


def read_named_papers(shown):
    files = re.findall(r"Naskah: +(.*\.docx)", shown)
    return join_lines(" ".join(whole_text(Path(file).read_bytes()) for file in files))


@pytest.mark.parametrize("sample", SAMPLES)
def test_it_prints_the_decision_its_values_its_meaning_and_its_final_paper(run_demo, sample):
    shown = run_demo({sample: edit_sample(sample)})
    labels = re.findall(r"^    (\w+):", shown, re.MULTILINE)
    assert labels[:4] == ["Keputusan", "English", "Nilai", "Dasar"]
    assert set(labels[4:]) - {"English"} == {"Naskah"}
    assert UNEDITED[sample] in shown
    assert "konsep" not in shown
    assert read_named_papers(shown)


@pytest.mark.parametrize("edit", INVITED)
def test_it_follows_an_invited_edit(run_demo, edit):
    sample, edits, printed, words = INVITED[edit]
    shown = run_demo({sample: edit_sample(sample, edits)})
    for text in printed:
        assert text in join_lines(shown)
    assert words in read_named_papers(shown)
    if words:
        assert "Tertahan" not in shown


def test_a_budget_far_above_its_estimate_gives_the_question_and_drafts(run_demo):
    shown = run_demo({"pemenang-oleh-pokja": edit_sample("pemenang-oleh-pokja", [RAISED_BUDGET])})
    assert "penetap-pemenang = pa-kpa" in shown
    assert re.search(r"Tertahan: .*jauh di atas HPS", join_lines(shown))
    assert "answered in `alasan.salah-ketik-" in join_lines(shown)
    assert "konsep" in shown
    assert "ditetapkan oleh Pengguna Anggaran" in read_named_papers(shown)


def test_every_invitation_is_tried():
    for sample in SAMPLES:
        tried = [edit for edit in INVITED.values() if edit[0] == sample]
        assert len(tried) >= edit_sample(sample).count("# Coba:") > 0


def test_a_refused_sample_does_not_stop_the_others(run_demo):
    broken = edit_sample("kuorum-terpenuhi", [(r"jumlah_penawaran: 3", "jumlah_penawaran: banyak")])
    shown = run_demo({"kuorum-terpenuhi": broken, "audit-30-hari": edit_sample("audit-30-hari")})
    assert "Ditolak:" in shown
    assert UNEDITED["audit-30-hari"] in shown


def test_the_quorum_of_three_is_marked_as_an_interpretation(run_demo):
    shown = join_lines(run_demo({"kuorum-gagal": edit_sample("kuorum-gagal")}))
    assert "tafsir AN-34" in shown
    assert "rests on an interpretation" in shown


@pytest.mark.parametrize(("law", "value"), [({}, "kurang"), ({"regulasi": "berlaku"}, "terpenuhi")])
def test_two_bids_fall_short_by_default_and_suffice_under_national_law(law, value):
    bids = {"perubahan_dokumen": [], "jumlah_penawaran": 2}
    case = {"kasus": "contoh", "sop": "tender-seleksi", "tanggal": "2020-04-01", "fakta": bids, **law}
    assert Office.open().prepare(case).result.get_decision("kuorum-penawaran").nilai == value


@pytest.mark.parametrize("law", LAWS)
def test_every_outcome_of_its_decisions_has_a_line_in_english(law):
    shown = {decision for decisions, _ in DEMO["QUESTIONS"].values() for decision in decisions}
    outcomes = set()
    for sop in ("tender-seleksi", "registrasi-penyedia", "registrasi-auditor"):
        for decision, values in list_values(law, sop).items():
            if decision in shown:
                outcomes.update((decision, value) for value in values)
    assert outcomes - DEMO["IN_ENGLISH"].keys() == set()
