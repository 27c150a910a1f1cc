"""A contract keeps its draft's words or says where not, an accepted point is printed, and comments are true."""

import re

import pytest

from pbj_rules import Office, with_values
from pbj_rules.app.desk import Desk
from pbj_rules.app.issuing.preview import SetPreview
from pbj_rules.cli.init import write_office
from pbj_rules.documents.ooxml.packing import unpack
from pbj_rules.documents.remarks.originals import render_original
from pbj_rules.inputs.places import value_at
from pbj_rules.runtime.resources import samples_directory
from tests.app.packages_in_work import load_unnumbered
from tests.app.records.paper_review.steps import GENSET, edit_template, list_warnings, propose, read, sign
from tests.documents.reading_word import whole_text
from tests.reviewer import Draft

DRAFT = "rancangan-kontrak"
GUIDELINE = "Nomor 3 Tahun 2026 tentang Pedoman"
AMENDED = "sebagaimana telah diubah dengan Undang-Undang Nomor 6 Tahun 2023"
IDLE = ("28 (dua puluh delapan)", "7 (tujuh)")
CASES = {
    "kontrak": lambda: GENSET,
    "spk": lambda: with_values(
        load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), {f"isian.{DRAFT}.diminta": True}
    ),
}


def list_departures(papers):
    return [text for paper in papers for text in list_warnings(paper, "syarat-kontrak")]


@pytest.mark.parametrize("contract", CASES)
def test_a_contract_quotes_the_words_that_differ_from_its_issued_draft(tmp_path, contract):
    write_office(tmp_path)
    desk = Desk.open(tmp_path)
    desk.begin(CASES[contract](), "Staf")
    desk.issue(1, "Staf", DRAFT)
    edit_template(tmp_path, DRAFT, "RANCANGAN", "KONSEP")  # its cover is no term
    assert list_departures(desk.office().prepare(desk.package(1).stored.file).render([contract])) == []
    edit_template(tmp_path, "syarat_umum", *IDLE)
    (doubt,) = (doubt for doubt in SetPreview(desk, desk.package(1), (contract,)).doubts if "Kata-kata" in doubt.text)
    assert doubt.field == "pasti"
    assert re.search(r"“[^”]*28 \(dua puluh delapan\) hari[^”]*” menjadi “[^”]*7 \(tujuh\) hari", doubt.text)
    drafted = desk.office().prepare(desk.package(1).stored.file).render([contract])
    names = [name for name in desk.package(1).produced if name != DRAFT]
    issued = desk.paper_sets.issue(1, "Staf", names[: names.index(contract) + 1])
    for (warning,) in (list_departures(drafted), list_departures(issued)):
        assert doubt.text in warning


def test_a_host_that_keeps_the_records_is_warned_too(tmp_path):
    write_office(tmp_path)
    numbers = lambda _: "7"  # noqa: E731
    (draft,) = Office.open(tmp_path).prepare(GENSET, numbers=numbers).render([DRAFT], final=True)
    edit_template(tmp_path, "syarat_umum", *IDLE)
    prepared = Office.open(tmp_path).prepare(GENSET, issued=[draft.record], numbers=numbers)
    for is_final in (False, True):
        (warning,) = list_departures(prepared.render(["sppbj", "kontrak"], final=is_final))
        assert IDLE[1] in warning


def retype(value):
    """Return a printed value's new text; None for a kind that is not edited by typing over it."""
    kind = value.bound.meaning.kind
    if kind in ("teks", "paragraf") and value.typed == value.text:
        return f"Diubah {len(value.source.tempat)}"
    if kind in ("jumlah", "bilangan") and value.typed.isdigit():
        return str(int(value.typed) + 1)
    return None


@pytest.mark.parametrize("contract", CASES)
def test_every_accepted_value_of_a_draft_is_printed_in_it_and_in_the_contract(desk, contract):
    terms = {"uang_muka_persen": 20, "ketentuan_tambahan": [{"bunyi": "Penyedia melatih dua operator."}]}
    desk.begin(with_values(CASES[contract](), {f"isian.kontrak.{name}": terms[name] for name in terms}), "Staf")
    papers, edited = list(desk.package(1).produced), set()

    def list_values(paper):
        reference = desk.package(1).reference
        values = render_original(reference, reference.papers.bind(paper)).values
        return {value.bound.place: value for value in values if value.bound and value.bound.place}

    in_contract = list_values(contract)
    for place in list_values(DRAFT):
        value = list_values(DRAFT)[place]
        if not (new := retype(value)) or place.startswith(f"isian.{DRAFT}"):
            continue
        draft = Draft(desk.download(1, DRAFT, draft=True))
        paragraph = next(line for line in whole_text(draft.save()).splitlines() if value.text in line)
        before = paragraph.partition(value.text)[0][-30:].rpartition("\t")[2]
        for point in desk.remarks.upload(1, "Sari", "draf.docx", draft.edit(f"{before}<{value.text}>", new).save())[1]:
            desk.remarks.accept(1, "Staf", point.id)
            accepted = point.remark.sumber[0].tempat
            edited.add(accepted)
            assert desk.review(1).arrivals[point.id], accepted
            assert list_values(DRAFT)[accepted].typed == point.remark.usulan
            if accepted in in_contract or accepted.startswith("isian."):
                assert list_values(contract)[accepted].typed == point.remark.usulan
        assert list(desk.package(1).produced) == papers
    assert {f"isian.kontrak.{name}" for name in ("cacat_mutu_bulan", "masa_hari", "uang_muka_persen")} <= edited


def test_the_old_key_of_the_defects_period_is_read_until_a_point_replaces_it(desk):
    desk.begin(with_values(CASES["spk"](), {"isian.spk.cacat_mutu_bulan": 9}), "Staf")
    assert all("9 (sembilan) bulan sejak" in read(desk, paper) for paper in (DRAFT, "spk"))
    desk.remarks.accept(1, "Staf", propose(desk, DRAFT, "<9 (sembilan)> bulan sejak", "12 (dua belas)").id)
    assert all("12 (dua belas) bulan sejak" in read(desk, paper) for paper in (DRAFT, "spk"))
    assert "satu-fakta-dua-nilai" in [finding.id for finding in desk.package(1).result.pemeriksaan]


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


@pytest.mark.parametrize(("law", "is_cited"), [("berlaku", True), ("perpres-46-2025", False)])
def test_a_new_office_cites_the_guideline_where_it_decides(desk, law, is_cited):
    known = desk.office().engine.regulations[law if law != "berlaku" else "peraturan-lkpp-3-2026"].fakta
    facts = {name: answer for name, answer in GENSET["fakta"].items() if name in known}
    desk.begin(GENSET | {"regulasi": law, "fakta": facts}, "Staf")
    assert (GUIDELINE in read(desk, "hps")) is is_cited


def test_a_profile_of_an_earlier_release_cites_no_guideline(tmp_path):
    write_office(tmp_path)
    profile = tmp_path / "profil.yaml"
    profile.write_text(re.sub(r".*pedoman: .*\n", "", profile.read_text("utf-8")), "utf-8")
    assert GUIDELINE not in whole_text(Office.open(tmp_path).prepare(GENSET).render(["hps"])[0].content)


@pytest.mark.parametrize(("role", "capacity"), [("pa", "Pengguna Anggaran"), ("kpa", "Kuasa Pengguna Anggaran")])
def test_a_signer_who_is_the_pa_or_kpa_is_called_so(desk, role, capacity):
    head = {"nama": "Kepala Uji", "nip": "197001011995031007", "jabatan": "Kepala Dinas Kesehatan", "sk": "SK 1/2027"}
    desk.begin(GENSET | {"pejabat": {role: head, "pejabat_penandatangan_kontrak": head}}, "Staf")
    assert f"Kepala Dinas Kesehatan selaku {capacity}," in read(desk, "kontrak")
    desk.fill(1, "Staf", {f"pejabat.{role}.nip": "197001011995031008"})
    assert "Kepala Dinas Kesehatan selaku Pejabat Penandatangan Kontrak," in read(desk, "kontrak")


def test_the_firm_is_the_party_to_its_order():
    sample = next(
        file for file in sorted(samples_directory().rglob("*.yaml")) if "surat-pesanan:" in file.read_text("utf-8")
    )
    prepared = Office.open().prepare(sample)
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
