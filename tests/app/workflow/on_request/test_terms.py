"""The signed contract has the terms of its draft."""

import re
import shutil

import docx
import pytest

from pbj_rules import InputError, Office, with_values
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.lint.linting import check_templates
from pbj_rules.inputs.places import value_at
from tests.app.questions import issue_asked
from tests.app.web.forms import load_sample
from tests.app.workflow.on_request.cases import DRAFT, WHO, load_preparation, load_tender, read
from tests.documents.reading_word import W, body_of, text_of
from tests.support.reviewer import Draft
from tests.support.trials import subset

FORMS = {"kontrak": "surat perjanjian", "spk": "surat perintah kerja"}
DOTS = re.compile("…+")
# They follow the price, the firm or the papers of the selection; the draft has other words or a row of dots for them.
UNSETTLED = re.compile("Jaminan pelaksanaan|jaminan pelaksanaan senilai|Senilai Rp")
# An instalment table must add up, and the form chooses the paper.
STATED = {
    "isian.kontrak.termin": [{"tahapan": "tahap awal", "persen": 40}, {"tahapan": "tahap akhir", "persen": 60}],
    "paket.tahun_jamak": True,
}
FORUM = "Pengadilan negeri yang wilayahnya meliputi tempat kedudukan Pejabat Penandatangan Kontrak"
ARBITRATION = "Layanan Penyelesaian Sengketa Kontrak LKPP"


def list_terms(paper):
    """Return a value for each term that the field files declare, by its place."""
    fields = SHIPPED.fields
    terms = {}
    for owner in dict.fromkeys(("kontrak", paper)):
        for entry in fields.entries_of(owner):
            place = f"isian.{owner}.{entry.name}"
            if not fields.embeddings[DRAFT].is_term(place) or entry.name in ("bentuk", "ubah_kata"):
                continue
            if entry.kind == "kelompok":
                terms |= {f"{place}.{column.name}": make_value(column) for column in entry.columns}
            else:
                terms[place] = make_value(entry)
    return terms | STATED


def make_value(entry):
    if entry.kind == "daftar":
        return [{column.name: make_value(column) for column in entry.columns}]
    if entry.kind == "pilihan":
        return entry.choices[-1]
    return {"jumlah": 17, "bilangan": 7, "ya-tidak": True}.get(entry.kind, f"bunyi lain tentang {entry.title}")


def load_contract(paper="kontrak", values=None):
    """Return works that are awarded, with a draft to issue and a contract to sign."""
    case = load_sample("pelaksanaan-kontrak/naskah-anggaran-dan-perbaikan-administrasi")
    case["fakta"] = {"hasil_disetujui": True, "anggaran_tersedia": True}
    case["isian"] = {name: case["isian"][name] for name in ("sppbj", DRAFT, "kontrak", "belanja")}
    changes = {"paket.jenis": "konstruksi", "isian.belanja.jenis": "pekerjaan konstruksi"}
    changes["isian.kontrak.bentuk"] = FORMS[paper]
    if paper == "spk":
        changes["isian.spk"] = {"undangan": "6/UND", "bahpl": "7/BAHPL"}
    return with_values(case, changes | (values or {}))


def list_lines(content):
    lines = (" ".join(text_of(line).split()) for line in body_of(content).iter(f"{W}p"))
    return [line for line in lines if line]


def is_drafted(line, drafted):
    """Return whether the draft has a line, with or without dots in place of some of its words."""
    patterns = (".+".join(map(re.escape, DOTS.split(other))) for other in drafted if len(DOTS.sub("", other)) > 15)
    return line in drafted or any(re.fullmatch(pattern, line) for pattern in patterns)


def find_warnings(paper):
    return " ".join(warning.pesan for warning in paper.peringatan)


@pytest.mark.parametrize("paper", FORMS)
def test_every_term_stated_before_the_draft_prints_alike_in_both(desk, paper):
    office = Office(desk.office())
    long_term = {"isian.kontrak.masa_hari": 400}
    (plain,) = office.prepare(load_contract(paper, long_term)).render([paper])
    printed = set()
    for place, value in list_terms(paper).items():
        prepared = office.prepare(load_contract(paper, long_term | {place: value}))
        drafted = list_lines(prepared.render([DRAFT])[0].content)
        changed = set(list_lines(prepared.render([paper])[0].content)) - set(list_lines(plain.content))
        sentences = [line for line in changed if not line.startswith("Rp") and not UNSETTLED.search(line)]
        assert [line for line in sentences if not is_drafted(line, drafted)] == [], place
        if changed:
            printed.add(place.rpartition(".")[2])
    assert {"masa_hari", "uang_muka_persen", "termin", "cacat_mutu_bulan", "ketentuan_tambahan", "denda"} <= printed


@pytest.mark.parametrize("paper", subset(FORMS, ["spk"]))
def test_no_term_changed_after_the_draft_reaches_the_contract_in_silence(desk, paper):
    excuse = {"alasan.spk-di-atas-batas": "Diuji pada harga yang sama"}
    case = load_contract(paper, excuse)
    desk.begin(case, WHO)
    desk.issue(1, WHO, DRAFT)
    tendered = list_lines(desk.download(1, paper))
    (plain,) = Office(desk.office()).prepare(case).render([paper])
    for place, value in list_terms(paper).items():
        before = desk.package(1)
        package = desk.fill(1, WHO, {place: value})
        (unbound,) = Office(desk.office()).prepare(with_values(case, {place: value, "kasus": "lain"})).render([paper])
        is_printed = list_lines(unbound.content) != list_lines(plain.content)
        assert list_lines(desk.download(1, paper)) == tendered, place
        assert [correction.naskah for correction in package.pending] == [DRAFT] * is_printed, place
        desk.fill(1, WHO, {place: value_at(before.stored.file, place)})


def test_what_the_draft_left_open_stays_free(desk):
    desk.begin(load_contract(values={"isian.kontrak.rekening": None, "isian.kontrak.jaminan": None}), WHO)
    desk.issue(1, WHO, DRAFT)
    late = {
        "isian.kontrak.rekening": {"bank": "Bank Lain", "nomor": "77"},
        "isian.kontrak.akta": "Akta Nomor 9",
        "isian.kontrak.mulai": "2020-06-05",
        "penyedia[1].penawaran.harga": 390_000_000,
        "paket.kegiatan": "Penyediaan fasilitas",
    }
    assert not desk.fill(1, WHO, late).pending
    assert "Bank Lain Nomor 77" in read(desk.download(1, "kontrak"))


def test_a_term_added_after_the_contract_calls_for_its_correction(desk):
    desk.begin(load_contract(values={f"isian.{DRAFT}": None, "paket.jenis": "jasa-lainnya"}), WHO)
    desk.issue(1, WHO, "kontrak")
    (correction,) = desk.fill(1, WHO, {"isian.kontrak.uang_muka_persen": 20}).pending
    assert correction.naskah == "kontrak"


def accept_edit(desk, paper, words, new):
    edited = Draft(desk.download(1, paper)).edit(words, new)
    (point,) = desk.remarks.upload(1, "Sari", "draf.docx", edited.save())[1]
    desk.remarks.accept(1, "Sari", point.id)


def list_findings(desk):
    return [finding.id for finding in desk.package(1).result.pemeriksaan]


@pytest.mark.parametrize(("edited", "other"), subset([(DRAFT, "kontrak"), ("kontrak", DRAFT)], slice(1)))
def test_an_edit_of_either_paper_is_printed_by_both(desk, edited, other):
    desk.begin(load_contract(), WHO)
    accept_edit(desk, edited, FORUM, ARBITRATION)
    accept_edit(desk, other, "Layanan Penyelesaian <Sengketa> Kontrak LKPP", "Perselisihan")
    for paper in (edited, other):
        assert "Layanan Penyelesaian Perselisihan Kontrak LKPP" in read(desk.download(1, paper))
    assert "perubahan-kata-tidak-tercetak" not in list_findings(desk)


def test_an_insertion_that_both_papers_store_is_printed_once(desk):
    change = [{"semula": "dilarang mengalihkan", "menjadi": "dilarang keras mengalihkan"}]
    desk.begin(load_contract(values={"isian.kontrak.ubah_kata": change, f"isian.{DRAFT}.ubah_kata": change}), WHO)
    for paper in (DRAFT, "kontrak"):
        assert "dilarang keras mengalihkan" in read(desk.download(1, paper))


def test_an_edit_of_the_cover_stays_there(desk):
    desk.begin(load_contract(), WHO)
    accept_edit(desk, DRAFT, "untuk dipergunakan sebagaimana <mestinya>", "perlunya")
    assert "sebagaimana perlunya" in read(desk.download(1, DRAFT))
    assert "perubahan-kata-tidak-tercetak" not in list_findings(desk)


def test_an_edit_that_the_contract_cannot_print_is_reported(desk):
    change = [{"semula": "Disyaratkan sebesar", "menjadi": "Diminta sebesar"}]
    desk.begin(load_contract(values={f"isian.{DRAFT}.ubah_kata": change}), WHO)
    (finding,) = [found for found in desk.package(1).result.pemeriksaan if found.id == "perubahan-kata-tidak-tercetak"]
    assert finding.tempat == ("isian.kontrak",)


def test_rewording_the_contract_after_its_draft_points_to_the_correction(desk):
    desk.begin(load_contract(), WHO)
    desk.issue(1, WHO, DRAFT)
    with pytest.raises(InputError, match="sudah terbit dalam Rancangan kontrak"):
        accept_edit(desk, "kontrak", FORUM, ARBITRATION)
    desk.corrections.begin(1, WHO, DRAFT, "Forum perselisihan diganti")
    accept_edit(desk, DRAFT, FORUM, ARBITRATION)
    desk.issue(1, WHO, DRAFT)
    assert ARBITRATION in read(desk.download(1, "kontrak"))


def test_correcting_terms_that_later_papers_followed_asks(desk):
    desk.begin(load_contract(values={f"isian.{DRAFT}.tanggal": "2020-05-04"}), WHO)
    desk.issue(1, WHO, DRAFT)
    desk.issue(1, WHO, "kontrak")
    desk.fill(1, WHO, {"isian.kontrak.sskk.perselisihan": ARBITRATION})
    desk.corrections.begin(1, WHO, DRAFT, "Forum perselisihan diganti")
    (corrected,) = issue_asked(desk, 1, [DRAFT], "syarat-kontrak")
    assert "mungkin sudah dibaca peserta: penyelesaian perselisihan" in find_warnings(corrected)


def test_a_warning_about_a_term_is_on_the_draft_also_when_the_contract_is_in_the_case(desk):
    case = load_contract(values={"isian.kontrak.pemeliharaan_hari": 30})
    (draft,) = Office(desk.office()).prepare(case).render([DRAFT])
    assert "Masa pemeliharaan 30 hari" in find_warnings(draft)


def test_the_draft_prints_an_offices_own_contract_with_its_own_values(own_folder):
    for folder in ("naskah", "isian"):
        (own_folder / folder).mkdir(exist_ok=True)
    template = docx.Document(shutil.copy(SHIPPED.files["kontrak"], own_folder / "naskah"))
    template.add_paragraph("Pelatihan {{ pelatihan }} senilai {{ separuh | rupiah }} oleh {{ pemenang.nama }}.")
    template.save(own_folder / "naskah" / "kontrak.docx")
    fields = "isian: {pelatihan: {judul: pelatihan, tipe: teks}}\n"
    fields += "turunan: {separuh: {hitung: {tambah: [kontrak.nilai], bagi: [2]}}}\n"
    (own_folder / "isian" / "kontrak.yaml").write_text(fields, encoding="utf-8")
    office = Office.open(own_folder)
    assert check_templates(office.templates) == []
    (draft,) = office.prepare(load_contract(values={"isian.kontrak.pelatihan": "operator"})).render([DRAFT])
    assert "Pelatihan operator senilai … oleh …." in DOTS.sub("…", read(draft.content))


def begin_amended(desk, approved=True):
    """Issue a tender's first draft of 90 days. Its addendum asks for 105."""
    row = {"bagian": "Rancangan kontrak", "semula": "90 hari", "menjadi": "105 hari", "alasan": "Usul peserta"}
    values = {"fakta.perubahan_dokumen": ["rancangan-kontrak"], "fakta.ppk_setuju_perubahan": approved}
    values |= {f"isian.{DRAFT}": {"diminta": True}, "isian.usulan-perubahan.perubahan": [row]}
    desk.begin(load_tender(values), WHO)
    desk.issue(1, WHO, DRAFT)


def test_an_approved_addendum_releases_the_terms_and_is_shown_to_the_signer(desk):
    begin_amended(desk)
    package = desk.fill(1, WHO, {"isian.kontrak.masa_hari": 105, "isian.kontrak.uang_muka_persen": 10})
    assert not package.pending
    assert "selama 105 (seratus lima) hari" in read(desk.download(1, "kontrak"))
    preview = desk.paper_sets.preview(1, ["kontrak"])
    doubts = " ".join(doubt.text for doubt in preview.doubts)
    assert "semula “90 hari”, menjadi “105 hari”" in " ".join(finding.item.pesan for finding in preview.findings)
    assert "uang muka dalam persen dari tidak ada menjadi 10" in doubts


def test_a_refused_addendum_releases_nothing(desk):
    begin_amended(desk, approved=False)
    (correction,) = desk.fill(1, WHO, {"isian.kontrak.masa_hari": 105}).pending
    assert correction.naskah == f"{DRAFT}.1"


@pytest.mark.parametrize(
    ("values", "check"),
    [
        ({"isian.kontrak.pemeliharaan_hari": 30}, "masa-pemeliharaan-kurang"),
        ({"isian.kontrak.bentuk": "surat perintah kerja"}, "spk-di-atas-batas"),
        ({"isian.kontrak.masa_hari": 400}, "kontrak-melewati-tahun-anggaran"),
        ({"isian.kontrak.masa_hari": 300}, "kontrak-melewati-tahun-anggaran"),
        ({"isian.kontrak.masa_hari": 400, "paket.tahun_jamak": False}, "kontrak-melewati-tahun-anggaran"),
        (
            {"isian.kontrak.uang_muka_persen": 60, "tanggal": "2026-04-01", "paket.hps": 3 * 10**9},
            "uang-muka-di-atas-batas",
        ),
    ],
)
def test_the_draft_gets_the_checks_of_the_contract(desk, values, check):
    case = with_values(load_preparation(), {f"isian.{DRAFT}.diminta": True})
    assert check not in [finding.id for finding in Office(desk.office()).prepare(case).result.pemeriksaan]
    prepared = Office(desk.office()).prepare(with_values(case, values))
    (finding,) = [finding for finding in prepared.result.pemeriksaan if finding.id == check]
    assert finding.pesan.removesuffix(".") in find_warnings(prepared.render([DRAFT])[0])


@pytest.mark.lama
def test_an_offices_own_terms_may_be_plain_text(own_folder):
    (own_folder / "blok").mkdir(exist_ok=True)
    terms = docx.Document()
    terms.add_paragraph("Para pihak tunduk pada syarat kantor.")
    terms.save(own_folder / "blok" / "syarat_umum(naskah).docx")
    office = Office.open(own_folder)
    assert check_templates(office.templates) == []
    assert "syarat kantor" in read(office.prepare(load_contract()).render(["kontrak"])[0].content)
