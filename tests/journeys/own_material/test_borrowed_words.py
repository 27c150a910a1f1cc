"""An outcome that triggers a paper selects its own words, and a replaced block says what it drops."""

import shutil
from functools import partial

import docx
import pytest

from pbj_rules import Office, with_values
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.lint.outcome_checks import check_triggers
from pbj_rules.documents.ooxml.markup import w
from pbj_rules.engine.result import UNCERTAIN_TEMPLATE
from pbj_rules.office.checking.fixed_letterheads import list_block_warnings
from tests.app.web.forms import load_sample
from tests.documents.reading_word import whole_text
from tests.journeys.customised_office.office import read_profile, write_profile
from tests.support.answering import answer_case, issue_answering
from tests.support.office_fixtures import folder_at_same_path  # noqa: F401

SPK, TENDER = "pengadaan-langsung/spk-lengkap-barang", "proses-utama/tender-yang-diketik"
NOTE = "nota-pengembalian"
TRIGGER = "pelengkap: {dipicu: {persetujuan-spek-rab: [ditolak]}}\n"
REFUSED = "keputusan.persetujuan_spek_rab == 'ditolak'"
OFFICE_NAME = "BAGIAN PENGADAAN BARANG DAN JASA"


def write_word(file, *lines):
    document = docx.Document()
    for line in lines:
        document.add_paragraph(line)
    if file.parent.name == "naskah":
        document.sections[0].footer.paragraphs[0].text = "{{p kaki }}"
    document.save(file)


def list_doubts(paper):
    return [warning.pesan for warning in paper.peringatan if warning.pemeriksaan == UNCERTAIN_TEMPLATE]


def list_errors(folder):
    return [problem.message for problem in check_triggers(Office.open(folder).templates)]


def issue_refusal(folder):
    """Return the note, which is issued only after the answers to the doubts about its template."""
    case = {"kasus": "a", "sop": "persiapan-pengadaan", "tanggal": "2020-07-06", "paket": load_sample(TENDER)["paket"]}
    case["fakta"] = {"spek_rab_disetujui": [False]}
    case["isian"] = {NOTE: {"tanggal": "2020-07-09", "uraian": "RAB terlalu mahal."}}
    issue = partial(Office.open(folder).render, only=[NOTE], final=True)
    (paper,) = issue(answer_case(case, issue))
    return paper


def extend_tests(folder, count):
    """Copy the note, and add the PA's refusal to the first tests that name the PPK's."""
    document = docx.Document(shutil.copy(SHIPPED.files[NOTE], folder / "naskah"))
    old = "keputusan.persetujuan_adendum == 'ditolak'"
    texts = [text for text in document.element.body.iter(w("t")) if old in text.text]
    for text in texts[:count]:
        text.text = text.text.replace(old, f"{old} or {REFUSED}")
    document.save(folder / f"naskah/{NOTE}.docx")
    return len(texts)


def test_every_shipped_trigger_has_its_words():
    assert list(check_triggers(SHIPPED)) == []


@pytest.mark.parametrize("declared", ["", "mungkin: [persetujuan-spek-rab]\n"], ids=["trigger", "also possible"])
def test_an_added_trigger_is_an_error_and_asks(folder, declared):
    (folder / f"isian/{NOTE}.yaml").write_text(TRIGGER + declared)
    (error,) = list_errors(folder)
    assert "`ditolak` dari keputusan `persetujuan-spek-rab`" in error
    paper = issue_refusal(folder)
    assert "tidak mempunyai kalimat sendiri" in " ".join(list_doubts(paper))
    assert "tidak lengkap" not in whole_text(paper.content)


@pytest.mark.parametrize("count", [1, 2, 3, 4], ids=["title", "opening", "verdict", "signer"])
def test_the_error_stays_until_every_choice_names_the_outcome(folder, count):
    (folder / f"isian/{NOTE}.yaml").write_text(TRIGGER)
    choices = extend_tests(folder, count)
    assert bool(list_errors(folder)) == (count < choices)


@pytest.mark.parametrize(
    ("paper", "trigger"),
    [
        ("catatan-katalog", "persetujuan-spek-rab: [ditolak]"),
        ("ba-pembatalan", "keputusan-pa: [tender-ulang]"),
        ("ba-tender-gagal", "keputusan-pa: [tender-ulang, evaluasi-ulang]"),
        ("catatan-metode", "persetujuan-spek-rab: [ditolak]"),
        ("jawaban-sanggah", "persetujuan-spek-rab: [ditolak]"),
    ],
)
def test_so_it_is_for_other_papers(folder, paper, trigger):
    (folder / f"isian/{paper}.yaml").write_text(f"pelengkap: {{dipicu: {{{trigger}}}}}\n")
    assert len(list_errors(folder)) == 1


@pytest.mark.parametrize(
    ("lines", "more", "errors"),
    [
        (["Usulan dikembalikan."], "", 0),
        ([f"{{% if {REFUSED} %}}PA{{% else %}}PPK{{% endif %}} menolak."], "", 2),
        ([f"{{% if {REFUSED} %}}PA{{% else %}}PPK{{% endif %}}"], "melayani: {persetujuan-adendum: [ditolak]}", 1),
        ([f"{{% if {REFUSED} %}}A{{% elif keputusan.persetujuan_adendum %}}B{{% else %}}C{{% endif %}}"], "", 0),
    ],
    ids=["one wording", "two share the else", "one is declared", "one has the else"],
)
def test_an_own_letter_with_three_triggers(folder, lines, more, errors):
    triggers = "{persetujuan-spek-rab: [ditolak], persetujuan-adendum: [ditolak], spk-reviu: [tidak-lengkap]}"
    (folder / "isian/memo.yaml").write_text(f"pelengkap: {{judul: Memo, kapan: ditolak, dipicu: {triggers}}}\n{more}")
    write_word(folder / "naskah/memo.docx", *lines)
    assert len(list_errors(folder)) == errors


@pytest.mark.lama
def test_a_fixed_letterhead_warns_on_every_paper_of_a_department_and_on_no_other(folder):
    write_word(folder / "blok/kop.docx", "SEKRETARIAT DAERAH, BAGIAN PENGADAAN")
    office = Office.open(folder)
    (warning,) = list_block_warnings(office.templates)
    assert "`kop.alamat`, `kop.induk`, `kop.nama`" in warning
    papers = issue_answering(load_sample(TENDER), partial(office.render, final=True))
    usual = Office.open().prepare(load_sample(TENDER)).render()
    for paper, draft in zip(papers, usual, strict=True):
        is_of_department = "dinkes@contoh.example" in whole_text(draft.content)
        assert any("mencetak kop yang sama" in doubt for doubt in list_doubts(paper)) == is_of_department, paper.name


def test_the_fixed_letterhead_of_a_department_warns_on_the_papers_of_the_office(folder):
    write_word(folder / "blok/kop.docx", "PEMERINTAH KABUPATEN", "DINAS KESEHATAN")
    estimate, minutes = Office.open(folder).prepare(load_sample(TENDER)).render(["hps", "bahp"])
    assert not list_doubts(estimate)
    assert "mencetak kop yang sama" in list_doubts(minutes)[0]


@pytest.mark.parametrize(
    ("lines", "is_doubted"),
    [
        (["{{ kop.induk | join(' ') }}", "{{ kop.nama }}", "Jalan Kantor 1"], True),
        (["{{ kop.induk | join(' ') }}", "{{ kop.nama }}", "{{ kop.alamat | join(' ') }}"], False),
    ],
)
def test_a_partly_fixed_letterhead(folder, lines, is_doubted):
    write_word(folder / "blok/kop.docx", *lines)
    (paper,) = Office.open(folder).prepare(load_sample(SPK)).render(["spk"])
    assert bool(list_doubts(paper)) == is_doubted


def test_an_office_that_is_the_only_issuer_is_not_asked(folder):
    write_word(folder / "blok/kop.docx", "DINAS KESEHATAN")
    profile = read_profile(folder)
    write_profile(folder, profile | {"kop": profile["perangkat_daerah"][0]["kop"]})
    (paper,) = Office.open(folder).prepare(load_sample(SPK)).render(["spk"])
    assert list_doubts(paper) == []


@pytest.mark.parametrize(
    ("typed", "is_doubted"), [(OFFICE_NAME, True), ("DINAS PENDIDIKAN", True), ("DINAS KESEHATAN", False)]
)
def test_a_letterhead_that_is_typed_into_a_template(folder, typed, is_doubted):
    (folder / "isian/memo.yaml").write_text(
        "pelengkap: {judul: Memo, kapan: bebas}\ntahap: bebas\nkop: perangkat-daerah"
    )
    write_word(folder / "naskah/memo.docx", typed, "Nomor {{ nomor }}")
    case = with_values(load_sample(SPK), {"isian.memo.tanggal": "2026-10-01"})
    (paper,) = Office.open(folder).prepare(case).render(["memo"])
    assert bool(list_doubts(paper)) == is_doubted


def test_a_signature_block_with_a_fixed_name_says_so(folder):
    write_word(folder / "blok/tanda_tangan(orang).docx", "{{ orang.jabatan }}", "Nama Tetap")
    (warning,) = list_block_warnings(Office.open(folder).templates)
    assert "`pejabat.nama`" in warning
    assert "`pejabat.jabatan`" not in warning
