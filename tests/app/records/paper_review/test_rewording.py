"""A change to a template's own words, accepted for one paper."""

import pytest
from lxml import html

from pbj_rules import Desk, Office
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.documents import clean_copy
from tests.app.questions import issue_asked
from tests.app.records.paper_review.steps import (
    COPIES,
    HEADING,
    REWORDED,
    answer_review,
    list_warnings,
    propose,
    read,
    reword,
    sign,
)
from tests.app.records.refusals import refuse
from tests.app.web.forms import load_sample
from tests.app.web.pages import words_of
from tests.documents.reading_word import whole_text
from tests.support.reviewer import Draft, load_short_case

PAGE = "/paket/1/tinjauan?hanya=hps"
NEW = HEADING["menjadi"]


def list_lost(package):
    return [found.pesan for found in package.result.pemeriksaan if found.id == "perubahan-kata-tidak-tercetak"]


@pytest.mark.usefixtures("contract")
@pytest.mark.lama
def test_a_contract_is_made_in_three_copies_for_the_district(desk):
    reword(desk, "kontrak", *COPIES)
    point = propose(desk, "kontrak", "c.q. <>Dinas", "perangkat daerah ")
    assert len(desk.remarks.preview(1).get(point.id, ())) <= 1
    desk.remarks.accept(1, "Sari", point.id, only_here=True)
    desk.issue(1, "Staf", "kontrak")
    text = read(desk, "kontrak")
    assert "dalam 3 (tiga) rangkap bermeterai" in text
    assert "atas nama Pemerintah Kabupaten Balangan c.q. perangkat daerah Dinas Kesehatan, selanjutnya" in text
    assert text.count("perangkat daerah Dinas") == 1
    assert not desk.package(1).pending


def test_an_spk_takes_changed_terms_and_a_sentence_in_place(desk, client):
    desk.begin(load_sample("pengadaan-langsung/spk-lengkap-barang"), "Staf")
    reword(desk, "spk", "hari pemutusan <ditagih>", "dihapuskan")
    propose(desk, "spk", "sanksi daftar hitam<.>", ". Penyedia melatih tiga teknisi.")
    assert client.post("/api/kasus/1/catatan/2", json={"keadaan": "diterima", "di_naskah_ini": True}).is_success
    text = read(desk, "spk")
    assert "hari pemutusan dihapuskan" in text
    assert "sanksi daftar hitam. Penyedia melatih tiga teknisi." in text
    assert sign(desk, "spk").to_dict()["tercetak"] == [1, 2]


@pytest.mark.usefixtures("hps")
def test_every_route_prints_it_and_the_notes_list_it(desk, client, tmp_path):
    reword(desk)
    for page in ("", "/tinjau"):
        assert f"B. {NEW}" in words_of(client.get(f"/paket/1/naskah/hps{page}").text, "main")
    file = tmp_path / "kasus.yaml"
    file.write_bytes(client.get("/paket/1/berkas").content)
    assert main(["run", str(file), "--only", "hps", "--out", str(tmp_path)]) == 0
    assert main(["review", str(file), "--only", "hps", "--out", str(tmp_path / "tinjauan")]) == 0
    written = next(tmp_path.glob("*.docx")).read_bytes()
    assert clean_copy(next(tmp_path.glob("tinjauan/*hps*.docx"))) == written
    (draft,) = Office(desk.office()).render(file, only=["hps"])
    sheets = [desk.review(1, only).sheet().content for only in (None, ["hps"])]
    downloaded = client.get("/api/kasus/1/naskah/hps.docx").content
    issued = desk.issue(1, "Staf", "hps")
    for content in (written, draft.content, downloaded, issued.content, *sheets):
        assert NEW in whole_text(content)
    for paper in (draft, issued):
        (note,) = list_warnings(paper, "kata-diubah")
        assert NEW in note
    assert desk.verify(issued.content).putusan == "asli"


@pytest.mark.usefixtures("hps")
def test_a_reviewers_text_stays_text(desk, client):
    typed = "{{ 6 * 7 }} {%p if x %} {# y #} {_{ <script>z</script> </w:t> &amp; <?pbj-jaga akhir?> \\1"
    sign(desk, "hps")
    reword(desk, new=typed)
    for address in (PAGE, "/paket/1/tinjauan", "/paket/1/naskah/hps", "/paket/1/naskah/hps/tinjau"):
        page = client.get(address).text
        assert typed in words_of(page, "main")
        assert "<script>z" not in page
    assert "<script>z" not in client.get("/paket/1/riwayat").text
    assert typed in whole_text(desk.review(1, ["hps"]).sheet().content)
    answer_review(desk, "hps")
    assert typed in whole_text(desk.issue(1, "Staf", "hps").content)


@pytest.mark.usefixtures("hps")
def test_each_way_of_undoing_reopens_the_point(desk, client):
    def click():
        (form,) = html.fromstring(client.get(PAGE).text).xpath("//form[contains(@action, 'ubah-kata')]")
        client.post(form.action, data=dict(form.form_values()) | {"ke": 1})

    original = read(desk, "hps")
    propose(desk, "hps", *HEADING.values())
    for undo in (
        lambda: desk.undo(1, "Staf Contoh"),
        lambda: client.delete("/api/kasus/1/naskah/hps/ubah-kata/1"),
        click,
    ):
        client.post("/paket/1/catatan/1?hanya=hps", data={"keadaan": "di-naskah-ini"})
        assert NEW in read(desk, "hps")
        undo()
        assert read(desk, "hps") == original
        assert desk.remarks.list(1)[0].is_open
    for missing in ("hps/ubah-kata/1", "hps/ubah-kata/0", "hsp/ubah-kata/1", "hps.x/ubah-kata/1"):
        assert client.delete(f"/api/kasus/1/naskah/{missing}").is_client_error


@pytest.mark.usefixtures("hps")
def test_changed_words_can_be_changed_again_and_back(desk):
    for old, new in (("Data", "Harga"), ("Harga", "Angka"), ("Angka", "Data"), ("Data", "Nilai")):
        reword(desk, "hps", f"B. Sumber <{old}>", new)
        assert f"B. Sumber {new} daftar" in read(desk, "hps")
    assert list_lost(desk.package(1)) == []


@pytest.mark.usefixtures("hps")
def test_two_edits_of_the_same_words_are_not_both_accepted(desk):
    propose(desk, "hps", "Sumber <Data>", "Angka")
    reword(desk)
    assert refuse(desk.remarks.accept, 1, "Sari", 1) == "usulan-usang"
    assert list_lost(desk.package(1)) == []
    assert desk.review(1).arrivals == {1: False, 2: True}


@pytest.mark.usefixtures("hps")
def test_a_change_outlasts_the_value_beside_it(desk):
    reword(desk, "hps", "<Ditetapkan> di", "Dibuat")
    reword(desk, "hps", "<pada> tanggal 7", "per")
    desk.fill(1, "Staf", {"isian.hps.tanggal": "2020-07-08"})
    assert "Dibuat di Paringin per tanggal 8 Juli 2020" in read(desk, "hps")


def test_a_finding_says_that_the_template_lost_the_words(tmp_path):
    write_office(tmp_path / "kantor")
    desk = Desk.open(tmp_path / "kantor")
    desk.begin(load_short_case(), "Staf")
    reword(desk)
    template = Draft(desk.office().templates.files["hps"].read_bytes()).edit("Sumber Data", "Rujukan", author="")
    (tmp_path / "kantor/naskah/hps.docx").write_bytes(template.save())
    desk = Desk.open(tmp_path / "kantor")
    (message,) = list_lost(desk.package(1))
    assert "tidak ada lagi" in message
    assert desk.review(1).arrivals == {1: False}
    (issued,) = issue_asked(desk, 1, ["hps"], "perubahan-kata-tidak-tercetak")
    assert "tidak tercetak" in " ".join(list_warnings(issued, "temuan"))
    assert list_warnings(issued, "kata-diubah") == []


@pytest.mark.usefixtures("contract")
def test_the_page_says_where_protected_words_are_changed(desk, client):
    edits = {
        "profil kantor": ("PEMERINTAH <KABUPATEN>", "KOTA"),
        "isian pajaknya": ("<sudah> termasuk Pajak", "belum"),
        "isian naskah": ("(sembilan puluh) hari <kalender>", "kerja"),
        "halaman Templat": ("<Kode> verifikasi", "Sandi"),
    }
    draft = Draft(desk.download(1, "kontrak"))
    for edit in edits.values():
        draft.edit(*edit)
    points = desk.remarks.upload(1, "Sari", "kontrak.docx", draft.save())[1]
    page = client.get("/paket/1/tinjauan?hanya=kontrak").text
    assert "Ubah kata di naskah ini" not in page
    for point, where in zip(points, edits, strict=True):
        assert where in words_of(page, f"butir-{point.id}")
        assert refuse(desk.remarks.accept, 1, "Sari", point.id, only_here=True) == "catatan-tanpa-nilai"


@pytest.mark.usefixtures("hps")
def test_a_typed_change_has_the_same_limits(desk):
    original = read(desk, "hps")
    changes = {
        "ubah jawabannya": {"semula": "HPS ini disusun", "menjadi": "HPS ini tidak disusun"},
        "sebuah nilai": {"semula": "pada tanggal …", "menjadi": "pada tanggal 1 Mei"},
        "tidak ada lagi": {"semula": "Mobil Ambulans", "menjadi": "Truk"},
        "lebih dari sekali": {"semula": "Jumlah", "menjadi": "Total"},
        "dasar pajak": {"semula": "Pagu Anggaran", "menjadi": "Pagu Anggaran tanpa PPN"},
    }
    package = desk.fill(1, "Staf", {"isian.hps.ubah_kata": list(changes.values())})
    for message, reason in zip(list_lost(package), changes, strict=True):
        assert reason in message
    assert read(desk, "hps") == original


@pytest.mark.usefixtures("hps")
def test_an_issued_paper_is_reworded_in_its_correction(desk):
    reword(desk)
    desk.issue(1, "Staf", "hps")
    propose(desk, "hps", "Rekapitulasi", "Ringkasan")
    assert refuse(desk.remarks.accept, 1, "Sari", 2) == "usulan-naskah-terbit"
    assert refuse(desk.remarks.undo_rewording, 1, "Sari", "hps", 1) == "usulan-naskah-terbit"
    desk.corrections.begin(1, "Staf", "hps", "judul bagian")
    desk.remarks.accept(1, "Sari", 2)
    desk.issue(1, "Staf", "hps")
    assert NEW in read(desk, "hps")
    assert "D. Ringkasan" in read(desk, "hps")
    assert desk.review(1).arrivals == {1: True, 2: True}


@pytest.mark.usefixtures("hps")
def test_a_change_typed_after_issuing_asks_for_a_correction(desk):
    desk.issue(1, "Staf", "hps")
    assert [pending.naskah for pending in desk.fill(1, "Staf", REWORDED).pending] == ["hps"]


@pytest.mark.usefixtures("hps")
def test_a_copy_inherits_nothing(desk):
    reword(desk)
    sign(desk, "hps")
    copy = desk.copy(1, "Staf", "Salinan")
    assert "ubah_kata" not in str(copy.stored.file)
    desk.fill(copy.id, "Staf", {"fakta.spek_rab_disetujui": True, "fakta.perlu_pendampingan": False})
    assert desk.review(copy.id, ["hps"]).state == "belum-ditinjau"


@pytest.mark.parametrize(("changed", "other"), [(1, 2), (2, 1)])
@pytest.mark.usefixtures("hps")
def test_another_paper_of_the_kind_inherits_nothing(desk, changed, other):
    reword(desk, f"dok-persiapan-pengadaan.{changed}", "Demikian", "Demikianlah")
    assert "Demikianlah" in read(desk, f"dok-persiapan-pengadaan.{changed}")
    assert "Demikianlah" not in read(desk, f"dok-persiapan-pengadaan.{other}")


@pytest.mark.usefixtures("hps")
def test_an_added_paper_inherits_nothing(desk):
    desk.drafts.add(1, "Staf", "daftar-hadir")
    reword(desk, "daftar-hadir", "DAFTAR <HADIR>", "PESERTA")
    sign(desk, "daftar-hadir")
    desk.drafts.add(1, "Staf", "daftar-hadir.2")
    assert "DAFTAR PESERTA" not in read(desk, "daftar-hadir.2")
    review = desk.review(1, ["daftar-hadir"])
    assert [paper.state for paper in review.by_paper.values()] == ["disetujui", "belum-ditinjau"]
    assert (review.has_changed, review.arrivals) == (False, {1: True})


@pytest.mark.parametrize(("step", "paper"), [("tender-ulang", "pengumuman-tender"), ("evaluasi-ulang", "bahp")])
def test_a_new_round_inherits_nothing(desk, step, paper):
    case = load_sample("proses-utama/pengadaan-lengkap-barang")
    case["fakta"]["sanggah_diterima"] = True
    case["isian"]["hps"]["ubah_kata"] = [HEADING]
    case["isian"][paper]["ubah_kata"] = [{"semula": "Nama Paket", "menjadi": "Judul Paket", "ke": 1}]
    desk.begin(case, "Staf")
    sign(desk, "hps", paper)
    issue_asked(desk, 1, ["hps", paper], "perubahan-kata-dapat-bergeser")
    assert "Judul Paket" in read(desk, paper)
    package = desk.rounds.start(1, "Staf", step)
    assert "Judul Paket" not in read(desk, paper)
    assert NEW in read(desk, "hps")
    assert [review.has_changed for review in desk.review(1, ["hps", paper]).by_paper.values()] == [False, True]
    assert not package.pending
