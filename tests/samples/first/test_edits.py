"""Each edit of a first sample ends in papers that agree with it, or in a message that names its cause."""

import re
from collections import Counter
from functools import cache
from random import Random

import pytest
import yaml

from pbj_rules import InputError, Office, with_values
from tests.documents.reading_word import highlighted, whole_text
from tests.samples.first.edits import FOLDER, SAMPLES, expect, list_edits, list_values, load_sample, spell
from tests.support.answering import plan_answers, refuse
from tests.support.trials import scale, sizes

OFFICE = Office.open()
DECISIONS = ("kuorum-penawaran", "kuorum-penawaran-perpanjangan", "penetap-pemenang", "daftar-hitam", "masa-audit")
# Places whose edit a refusal names in other words.
PARAPHRASES = {
    r"fakta\.berkas_lengkap": "disimpulkan tidak lengkap",
    r"checklist-.*\.(ada|sesuai_asli)": "ceklisnya mencatat berkas yang tidak ada",
    r"penawaran\.harga": "harga atau nilainya sama dengan penawaran lain",
    r"penawaran\.memenuhi": "belum lengkap: tahap gugur",
    r"metode_pemilihan": "lengkapi metode evaluasi pada penetapan metode, harga, dan nilainya",
}
ALSO_IN_TEMPLATES = (".tahap", "tanda-terima-surat.berkas[1].uraian")  # papers have the same words of their own


def read_papers(prepared):
    texts = {}
    for paper in prepared.render(final=True):
        assert highlighted(paper.content) == []
        texts[paper.id] = whole_text(paper.content).replace("\n", "|").replace("\xa0", " ")
    return texts


def read_decisions(prepared):
    return {one.id: one.nilai for one in prepared.result.keputusan if one.id in DECISIONS}


def list_disagreements(case, texts):
    decisions, words = expect(case)
    wrong = [(paper, said) for paper, said in words if said not in texts.get(paper, "")]
    excluded = "ba-tender-gagal" if "penetap-pemenang" in decisions else "ba-penetapan-pemenang"
    if excluded in texts:
        wrong.append((excluded, "<must not be written>"))
    return wrong


@cache
def read_unedited(name):
    return read_papers(OFFICE.prepare(load_sample(name)))


def list_stale(name, place, new, texts):
    """Return the papers that ignore an edit: a date's own paper, or those that print a text typed only once."""
    values = dict(list_values(load_sample(name)))
    old = values[place]
    if (own := re.fullmatch(r"isian\.([a-z-]+)\.tanggal", place)) and (text := texts.get(own[1])):
        return [] if spell(new) in text or f"{new:%d/%m/%Y}" in text else [own[1]]
    if place.endswith(ALSO_IN_TEMPLATES):
        return []
    if not isinstance(old, str) or len(old) < 11 or sum(old in str(one) for one in values.values()) > 1:
        return []
    printing = [paper for paper, text in read_unedited(name).items() if old in text]
    return [paper for paper in printing if old in texts.get(paper, "") and new not in texts[paper]]


def names_cause(place, new, messages):
    """Whether a message gives the edited place, its fact, or its new value."""
    marks = [place.removeprefix("fakta.")]
    if len(spell(new)) > 5:
        marks.append(spell(new))
    return any(re.search(rf"(?<![\w-]){re.escape(mark)}", message) for mark in marks for message in messages)


def judge(name, place, new):
    """Return how an edit ends, and the evidence."""
    case, said = with_values(load_sample(name), {place: new}), []
    try:
        prepared = OFFICE.prepare(case)
        result = prepared.result
        said = [f"{one.pesan} {one.tempat}" for one in result.pemeriksaan] + list(result.peringatan)
        if read_decisions(prepared) != expect(case)[0]:
            return "silently wrong", [read_decisions(prepared), *said]
        texts = read_papers(prepared)
    except InputError as error:
        said += map(str, error.problems)
        is_paraphrased = any(re.search(at, place) and words in str(said) for at, words in PARAPHRASES.items())
        return "error" if is_paraphrased or names_cause(place, new, said) else "cause not named", said[:3]
    wrong = list_disagreements(case, texts) + list_stale(name, place, new, texts)
    if names_cause(place, new, said):
        return "finding on disagreeing papers" if wrong else "finding", said
    return "silently wrong" if wrong else "agreeing", wrong + said


@sizes("most", 2, scale(15, None))
@pytest.mark.parametrize("name", SAMPLES)
@pytest.mark.sample(2)
def test_an_edit_gives_agreeing_papers_or_names_its_cause(name, most):
    edits = list(list_edits(name))
    Random(name).shuffle(edits)
    counts, faults = Counter(), []
    for place, new in edits[:most]:
        ending, evidence = judge(name, place, new)
        counts[ending] += 1
        if ending in ("silently wrong", "cause not named"):
            faults.append(f"{ending}: {place} = {new}: {evidence}")
    print(name, dict(counts))  # shown by `pytest -s`
    assert not faults, "\n".join(sorted(faults))


@pytest.mark.parametrize(
    ("name", "values"),
    [
        ("kuorum-terpenuhi", {"penyedia[2].penawaran.harga": "Rp2.100.000.000"}),
        ("kuorum-terpenuhi", {"paket.pagu": "Rp100.000.000.001"}),
        ("daftar-hitam-ditolak", {"penyedia[1].npwp": "00.999.111.2-735.000"}),
        ("audit-sesuai-surat-tugas", {"fakta.masa_audit_selesai": None}),
    ],
)
def test_the_oracle_notices_papers_that_ignore_an_edit(name, values):
    assert not list_disagreements(load_sample(name), read_unedited(name))
    assert list_disagreements(with_values(load_sample(name), values), read_unedited(name))


# The sample, words of its comment, the edit of its text, and what the decisions, questions or papers then say.
HINTS = [
    ("audit-30-hari", "2020-09-21", {"09-14, user_id": "09-21, user_id"}, "sampai dengan 21 Oktober 2020"),
    ("audit-sesuai-surat-tugas", "hapus baris", {"  masa_audit_selesai.*": ""}, "sampai dengan 14 Oktober 2020"),
    (
        "daftar-hitam-bersih",
        "`nama` dan `npwp`",
        {"00.999.111.2": "00.222.333.4", "Contoh Sembilan": "Contoh Dua"},
        "tidak dapat dilanjutkan",
    ),
    ("daftar-hitam-ditolak", "2020-09-20", {"2021-03-31": "2020-09-20"}, "tidak masuk dalam daftar hitam"),
    (
        "kuorum-gagal",
        "menjadi 3",
        {"perpanjangan: 2": "perpanjangan: 3", "(?m)^#  ": "  ", "(?s)  ba-tender-gagal:.*": ""},
        "Pemenang|Nama|:|PT Contoh Enam",
    ),
    ("kuorum-terpenuhi", "Rp2.100.000.000", {"Rp2.318": "Rp2.100"}, "Pemenang|Nama|:|PT Contoh Tujuh"),
    (
        "kuorum-terpenuhi",
        "hapus satu penyedia",
        {"penawaran: 3": "penawaran: 2", "  - nama: PT Contoh Delapan(\n .*)+": ""},
        "jumlah_penawaran_perpanjangan",
    ),
    ("pemenang-oleh-pa", "Rp100.000.000.000", {"Rp120.000": "Rp100.000"}, "ditetapkan oleh Kelompok Kerja"),
    ("pemenang-oleh-pokja", "Rp100.000.000.001", {"Rp8.000.000.000": "Rp100.000.000.001"}, "oleh Pengguna Anggaran"),
]


@pytest.mark.parametrize(("name", "hint", "edits", "promised"), HINTS, ids=[one[0] for one in HINTS])
def test_a_hint_is_true(name, hint, edits, promised):
    text = (FOLDER / f"{name}.yaml").read_text("utf-8")
    assert re.search(f"# Coba: .*{re.escape(hint)}", text)
    for old, new in edits.items():
        text, count = re.subn(old, new, text)
        assert count
    case = yaml.safe_load(text)
    if name == "pemenang-oleh-pokja":  # its budget is then twelve times its estimate
        (question,) = refuse(lambda: OFFICE.render(case, final=True))
        assert "jauh di atas HPS" in question.message
        case = with_values(case, plan_answers([question]))
    prepared = OFFICE.prepare(case)
    texts = read_papers(prepared)
    assert read_decisions(prepared) == expect(case)[0]
    assert list_disagreements(case, texts) == []
    assert promised in f"{prepared.result.menunggu} {texts}"
    assert [one.pesan for one in prepared.result.pemeriksaan if one.tingkat == "salah"] == []


def test_every_sample_has_a_tested_hint():
    hints = {name: (FOLDER / f"{name}.yaml").read_text("utf-8").count("# Coba:") for name in SAMPLES}
    assert hints == dict(Counter(one[0] for one in HINTS))
