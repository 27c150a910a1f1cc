"""A contract keeps its draft's words or says where not, an accepted point is printed, and comments are true."""

import re
from datetime import UTC, date, datetime
from itertools import groupby

import pytest
from attrs import evolve
from docx.text.paragraph import Paragraph

from pbj_rules import Office, with_values
from pbj_rules.app.desk import Desk
from pbj_rules.app.stage_forms.preview import SetPreview
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.documents.ooxml.markup import w
from pbj_rules.documents.ooxml.packing import unpack
from pbj_rules.inputs.places import value_at
from pbj_rules.review.remarks.originals import render_original
from pbj_rules.runtime.resources import samples_directory
from tests.app.packages_in_work import load_unnumbered
from tests.app.questions import issue_asked
from tests.app.records.paper_review.steps import GENSET, edit_template, list_warnings, propose, read, sign
from tests.app.web.days.diary import Diary
from tests.documents.reading_word import whole_text
from tests.support.answering import issue_stored, plan_answers, refuse
from tests.support.reviewer import Draft
from tests.support.trials import subset

DRAFT = "rancangan-kontrak"
GUIDELINE = "Nomor 3 Tahun 2026 tentang Pedoman"
OF_GUIDELINE = ("pemilik_manfaat_sama", "penawaran_lulus", "tanggal_pengumuman")
OTHER_PACKAGE = ("paket.jenis", "paket.perangkat_daerah")  # with these, its method or its officials would change too
AMENDED = "sebagaimana telah diubah dengan Undang-Undang Nomor 6 Tahun 2023"
IDLE = ("28 (dua puluh delapan)", "7 (tujuh)")
DRAFTED = {f"isian.{DRAFT}.tanggal": "2026-10-01"}
CASES = {
    "kontrak": lambda: GENSET,
    "spk": lambda: with_values(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), DRAFTED),
}


@pytest.fixture
def desk(desk):
    return evolve(desk, now=lambda: datetime(2027, 12, 1, tzinfo=UTC))


@pytest.fixture
def late_2027():
    """The clock stands after the papers of these cases."""
    with Diary(date(2027, 12, 1)).run_clock():
        yield


def list_departures(papers):
    return [text for paper in papers for text in list_warnings(paper, "syarat-kontrak")]


@pytest.mark.parametrize("contract", subset(CASES, ["spk"]))
@pytest.mark.usefixtures("late_2027")
def test_a_contract_quotes_the_words_that_differ_from_its_issued_draft(tmp_path, contract):
    write_office(tmp_path)
    desk = Desk.open(tmp_path)
    desk.begin(CASES[contract](), "Staf")
    desk.issue(1, "Staf", DRAFT)
    edit_template(tmp_path, DRAFT, "RANCANGAN", "KONSEP")  # its cover is no term
    assert list_departures(Office(desk.office()).prepare(desk.package(1).stored.file).render([contract])) == []
    edit_template(tmp_path, "syarat_umum", *IDLE)
    (doubt,) = (doubt for doubt in SetPreview(desk, desk.package(1), (contract,)).doubts if "Kata-kata" in doubt.text)
    assert doubt.path.startswith("alasan.syarat-kontrak-")
    assert re.search(r"“[^”]*28 \(dua puluh delapan\) hari[^”]*” menjadi “[^”]*7 \(tujuh\) hari", doubt.text)
    drafted = Office(desk.office()).prepare(desk.package(1).stored.file).render([contract])
    names = [name for name in desk.package(1).produced if name != DRAFT]
    others = ["tanggal-pengumuman-berbeda"] if contract == "kontrak" else []  # that case types another day
    issued = issue_asked(desk, 1, names[: names.index(contract) + 1], "syarat-kontrak", *others)
    for (warning,) in (list_departures(drafted), list_departures(issued)):
        assert doubt.text in warning


@pytest.mark.usefixtures("late_2027")
def test_a_host_that_keeps_the_records_is_asked_too(tmp_path):
    write_office(tmp_path)

    def numbers(*_):
        return "7"

    (draft,) = Office.open(tmp_path).prepare(GENSET, numbers=numbers).render([f"{DRAFT}.1"], final=True)
    edit_template(tmp_path, "syarat_umum", *IDLE)
    office = Office.open(tmp_path)

    def render(case, final=True):
        return office.prepare(case, issued=[draft.record], numbers=numbers).render(["sppbj", "kontrak"], final=final)

    (question,) = refuse(lambda: render(GENSET))
    for papers in (render(GENSET, final=False), render(with_values(GENSET, plan_answers([question])))):
        (warning,) = list_departures(papers)
        assert IDLE[1] in warning


class ExactDraft(Draft):
    def find(self, words):
        paragraphs = (Paragraph(element, self.document) for element in self.document.element.iter(w("p")))
        return next(paragraph for paragraph in paragraphs if paragraph.text == words)


def retype(value):
    """Return other words for a printed value; None for one that takes none, such as a choice."""
    kind = value.bound.meaning.kind
    if kind in ("teks", "paragraf") and value.typed == value.text and not value.bound.meaning.choices:
        return f"Ubah{value.text.lower()}"
    if kind in ("jumlah", "bilangan") and value.typed.isdigit():
        return str(int(value.typed) + 1)
    return None


def list_printed(desk, paper):
    """Return each value that a paper's body first prints for a place, with its paragraph as `Draft.edit` takes it."""
    reference = desk.package(1).reference
    original = render_original(reference, reference.papers.bind(paper))
    printed = {}
    for _, group in groupby(original.stories[0].chars, lambda char: char.place):
        runs = [(at, "".join(char.text for char in run)) for at, run in groupby(group, lambda char: char.value)]
        for position, (at, _) in enumerate(runs):
            value = None if at is None else original.values[at]
            if value and value.bound.place and value.typed:
                words = (f"<{text}>" if other == position else text for other, (_, text) in enumerate(runs))
                printed.setdefault(value.bound.place, (value, "".join(words).rstrip("\n")))
    return printed


@pytest.mark.parametrize("contract", subset(CASES, ["spk"]))
def test_every_accepted_value_of_a_draft_is_printed_in_it_and_in_the_contract(desk, contract):
    terms = {"uang_muka_persen": 20, "ketentuan_tambahan": [{"bunyi": "Penyedia melatih dua operator."}]}
    desk.begin(with_values(CASES[contract](), {f"isian.kontrak.{name}": terms[name] for name in terms}), "Staf")
    papers, accepted = list(desk.package(1).produced), {}
    in_contract = set(list_printed(desk, contract))
    # An official with another name loses the details that the profile gave, so names come last.
    for place in sorted(list_printed(desk, DRAFT), key=lambda place: place.endswith(".nama")):
        value, words = list_printed(desk, DRAFT)[place]
        if place in OTHER_PACKAGE or not (new := retype(value)):
            continue
        draft = ExactDraft(desk.download(1, DRAFT, draft=True)).edit(words, new)
        (point,) = desk.remarks.upload(1, "Sari", "draf.docx", draft.save())[1]
        desk.remarks.accept(1, "Staf", point.id)
        accepted[place] = new
    assert list(desk.package(1).produced) == papers
    assert all(desk.review(1).arrivals.values())
    for paper, places in ((DRAFT, accepted), (contract, in_contract & accepted.keys())):
        printed = list_printed(desk, paper)
        assert {place: printed[place][0].typed for place in places} == {place: accepted[place] for place in places}
    assert {place for place in accepted if place.startswith("isian.") and DRAFT not in place} <= in_contract
    assert {f"isian.kontrak.{name}" for name in ("cacat_mutu_bulan", "masa_hari", "uang_muka_persen")} <= {*accepted}


# What `retype` leaves: one changes which values the others have, or takes only some words.
ONE_BY_ONE = {
    "paket.perangkat_daerah": "Dinas Pendidikan",
    "paket.jenis": "Jasa Lainnya",
    "paket.pagu": "Rp190.000.000,00",
    "isian.kontrak.jenis": "Harga satuan",
    "isian.kontrak.cara_bayar": "bulanan",
    "pejabat.ppk.nip": "19800118 200501 1 954",
    f"isian.{DRAFT}.tanggal": "2 Oktober 2026",
    f"isian.{DRAFT}.bentuk": {"kontrak": "Surat perintah kerja", "spk": "Surat perjanjian"},
}


@pytest.mark.parametrize("contract", subset(CASES, ["spk"]))
def test_every_other_accepted_value_is_printed_too(desk, contract):
    desk.begin(CASES[contract](), "Staf")
    in_contract = set(list_printed(desk, contract))
    for place, (value, words) in list_printed(desk, DRAFT).items():
        if place not in OTHER_PACKAGE and retype(value):
            continue
        new = ONE_BY_ONE[place.replace("[1]", "")]
        new = new[contract] if isinstance(new, dict) else new
        draft = ExactDraft(desk.download(1, DRAFT, draft=True)).edit(words, new)
        (point,) = desk.remarks.upload(1, "Sari", "draf.docx", draft.save())[1]
        desk.remarks.accept(1, "Staf", point.id)
        for paper in (DRAFT, contract) if place in in_contract else (DRAFT,):
            assert new.lower() in list_printed(desk, paper)[place][0].text.lower(), (paper, place)
        desk.undo(1, "Staf")


def test_the_old_key_of_the_defects_period_is_read_until_a_point_replaces_it(desk):
    desk.begin(with_values(CASES["spk"](), {"isian.spk.cacat_mutu_bulan": 9}), "Staf")
    assert all("9 (sembilan) bulan sejak" in read(desk, paper) for paper in (DRAFT, "spk"))
    desk.remarks.accept(1, "Staf", propose(desk, DRAFT, "<9 (sembilan)> bulan sejak", "12 (dua belas)").id)
    assert all("12 (dua belas) bulan sejak" in read(desk, paper) for paper in (DRAFT, "spk"))
    assert "satu-fakta-dua-nilai" not in [finding.id for finding in desk.package(1).result.pemeriksaan]
    both = desk.fill(1, "Staf", {"isian.spk.cacat_mutu_bulan": 9})
    assert "12 (dua belas) bulan sejak" in read(desk, "spk")
    assert "satu-fakta-dua-nilai" in [finding.id for finding in both.result.pemeriksaan]


def test_a_legal_basis_is_reworded_in_one_paper_beside_an_added_one(desk):
    desk.begin(GENSET, "Staf")
    added = propose(desk, "sk-pokja", "Sekretariat Daerah<;>", "; Peraturan Bupati Nomor 9 Tahun 2027;")
    desk.remarks.accept(1, "Sari", added.id)
    point = propose(desk, "sk-pokja", "beserta perubahannya", AMENDED)
    assert point.remark.stays_in_place
    desk.remarks.accept(1, "Sari", point.id)
    assert desk.review(1).arrivals == {added.id: True, point.id: True}
    names = list(desk.package(1).produced)
    desk.paper_sets.issue(1, "Staf", names[: names.index("sk-pokja") + 1])
    assert f"Nomor 5587) {AMENDED}" in read(desk, "sk-pokja")
    assert "Peraturan Bupati Nomor 9 Tahun 2027" in read(desk, "sk-pokja")


def test_an_approval_quotes_an_unapplied_edit_whole_and_only_on_its_paper(desk):
    desk.begin(GENSET, "Staf")
    point = propose(desk, "sk-pokja", "beserta perubahannya", AMENDED)
    desk.remarks.resolve(1, "Staf", point.id, "Nanti di profil")
    sign(desk, "sk-pokja", "hps", "kontrak")
    notes = {name: paper.signed[0].note for name, paper in desk.review(1).by_paper.items() if paper.signed}
    assert f"{AMENDED}”" in notes.pop("sk-pokja")
    assert notes == {"hps": "Sudah dibaca", "kontrak": "Sudah dibaca"}


def cites_guideline(folder, case):
    return GUIDELINE in whole_text(Office.open(folder).prepare(case).render(["sk-pokja"])[0].content)


def test_a_new_office_cites_the_guideline_where_it_decides(tmp_path):
    assert main(["init", str(tmp_path)]) == 0
    assert cites_guideline(tmp_path, GENSET)
    facts = {name: answer for name, answer in GENSET["fakta"].items() if name not in OF_GUIDELINE}
    assert not cites_guideline(tmp_path, GENSET | {"regulasi": "perpres-46-2025", "fakta": facts})
    profile = tmp_path / "profil.yaml"
    profile.write_text(re.sub(r".*pedoman: .*\n", "", profile.read_text("utf-8")), "utf-8")  # as 0.9.0 wrote it
    assert not cites_guideline(tmp_path, GENSET)


@pytest.mark.parametrize(("role", "capacity"), [("pa", "Pengguna Anggaran"), ("kpa", "Kuasa Pengguna Anggaran")])
def test_a_signer_who_is_the_pa_or_kpa_is_called_so(desk, role, capacity):
    head = {"nama": "Kepala Uji", "nip": "197001011995031007", "jabatan": "Kepala Dinas Kesehatan", "sk": "SK 1/2027"}
    desk.begin(GENSET | {"pejabat": {role: head, "pejabat_penandatangan_kontrak": head}}, "Staf")
    assert f"Kepala Dinas Kesehatan selaku {capacity}," in read(desk, "kontrak")
    desk.fill(1, "Staf", {f"pejabat.{role}.nip": "197001011995031008"})
    assert "Kepala Dinas Kesehatan selaku Pejabat Penandatangan Kontrak," in read(desk, "kontrak")


def test_the_firm_is_the_party_to_its_order():
    prepared = Office.open().prepare(samples_directory() / "e-purchasing/katalog-lengkap-tanpa-hps.yaml")
    firm = value_at(prepared.context("surat-pesanan"), "pemenang.nama")
    assert f"yang bertindak untuk dan atas nama {firm}," in whole_text(prepared.render(["surat-pesanan"])[0].content)


def read_comments(sample, paper):
    (review,) = Office.open().prepare(samples_directory() / sample).reference.select([paper]).reviews
    return unpack(review.draft.content)["word/comments.xml"].decode()


def test_the_comments_on_a_failed_quorum_are_true():
    comments = read_comments("mulai/kuorum-gagal.yaml", "ba-tender-gagal")
    assert "= 3 (menurut tafsir)" in comments
    assert "= 3 (menurut peraturan)" not in comments
    assert "dibuat karena keputusan kuorum-" in comments


def test_an_evaluation_does_not_claim_the_opening():
    (paper,) = Office.open().prepare(samples_directory() / "mulai/kuorum-terpenuhi.yaml").render(["ba-evaluasi"])
    assert "telah melaksanakan evaluasi dokumen penawaran" in whole_text(paper.content)


def test_naming_the_signer_as_kpa_afterwards_asks_for_no_correction(desk):
    head = {"nama": "Kepala Uji", "nip": "197001011995031007", "pangkat": "Pembina", "jabatan": "Kepala Bidang"}
    desk.begin(GENSET | {"pejabat": {"pejabat_penandatangan_kontrak": head}}, "Staf")
    names = list(desk.package(1).produced)
    issue_stored(desk, 1, "Staf", names[: names.index("sppbj") + 1])
    assert desk.fill(1, "Staf", {"pejabat.pa_kpa": head}).pending == ()
