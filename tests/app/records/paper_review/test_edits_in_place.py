"""An edit stays where it was typed, and later papers know of it."""

import pytest
from lxml import html

from pbj_rules import InputError
from tests.app.questions import issue_asked
from tests.app.records.paper_review.steps import list_warnings, propose, read, reword
from tests.app.records.paper_review.wordings import LETTER, SPK, UNTIL, find_refusal, load_late_spk
from tests.app.web.forms import load_sample, open_form
from tests.app.web.pages import words_of
from tests.support.reviewer import Draft
from tests.support.trials import subset

DISTRICT = "Pemerintah Provinsi Andai c.q. "


@pytest.fixture
def late(desk):
    desk.begin(load_late_spk(), "Staf")


def list_changed_clauses(desk):
    findings = desk.package(1).result.pemeriksaan
    return {finding.tempat[0]: finding.pesan for finding in findings if finding.id == "ketentuan-kontrak-diubah"}


@pytest.mark.parametrize("author", ["Sari", ""])
@pytest.mark.parametrize(
    "words", subset(["c.q. <>Dinas Kesehatan", "atas nama <>Pemerintah", "atas nama <>PT "], slice(1))
)
@pytest.mark.usefixtures("contract")
def test_words_before_a_value_stay_where_they_were_typed(desk, client, words, author):
    others = read(desk, "spp", draft=True)
    draft = Draft(desk.download(1, "kontrak", draft=True)).edit(words, DISTRICT, author=author)
    (point,) = desk.remarks.upload(1, "Sari", "draf.docx", draft.save())[1]
    page = html.fromstring(client.get("/paket/1/tinjauan?hanya=kontrak").text)
    assert page.xpath("//*[@id='butir-1']//button[contains(@class, 'utama')]/@value") == ["di-naskah-ini"]
    desk.remarks.accept(1, "Staf", point.id)
    text = read(desk, "kontrak", draft=True)
    assert words.replace("<>", DISTRICT) in text
    assert text.count(DISTRICT) == 1
    assert read(desk, "spp", draft=True) == others


@pytest.mark.usefixtures("late")
def test_words_before_a_name_and_a_title_change_neither(desk):
    draft = Draft(desk.download(1, "spk", draft=True))
    draft.edit("diwakili <>Nama Wakil Mebel", "Saudara ").edit("Nama PPK Contoh, <>Kepala", "selaku ")
    for point in desk.remarks.upload(1, "Sari", "draf.docx", draft.save())[1]:
        desk.remarks.accept(1, "Staf", point.id)
    assert "diwakili Saudara Nama Wakil" in read(desk, "spk")
    assert read(desk, "spk").count("selaku Kepala Bidang") == 1
    assert "Saudara Nama" not in read(desk, "bast")


@pytest.mark.usefixtures("late")
def test_words_become_part_of_a_value_only_on_request(desk, client):
    point = propose(desk, "spk", "diwakili <>Nama Wakil Mebel", "Saudara ")
    assert "ikut berubah" in words_of(client.get("/paket/1/tinjauan?hanya=spk").text, "butir-1")
    assert client.post(
        f"/api/kasus/1/catatan/{point.id}", json={"keadaan": "diterima", "sebagai_nilai": True}
    ).is_success
    assert "Saudara Nama Wakil Mebel" in read(desk, "bast")


@pytest.mark.usefixtures("late")
def test_locked_words_beside_a_value_do_not_become_part_of_it(desk):
    point = propose(desk, "spk", "diwakili Nama Wakil Mebel<>, Direktur", " sebagai pemenang")
    with pytest.raises(InputError, match="keputusan"):
        desk.remarks.accept(1, "Staf", point.id)
    assert "sebagai pemenang" not in read(desk, "bast")


@pytest.mark.usefixtures("late")
def test_an_edited_value_first_names_the_other_papers(desk, client):
    point = propose(desk, "spk", "diwakili Nama Wakil <Mebel>", "Meubel")
    bast = desk.package(1).called("bast")
    assert bast in words_of(client.get("/paket/1/tinjauan?hanya=spk").text, "butir-1")
    assert bast in client.get("/api/kasus/1/catatan").json()["catatan"][0]["naskah_lain"]
    desk.remarks.accept(1, "Staf", point.id)
    assert "Nama Wakil Meubel" in read(desk, "bast")


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("Bila pekerjaan terlambat", "Apabila pekerjaan terlambat"),
        ("selesai dan diterima", "selesai 100% (seratus persen) dan diterima"),
        ("tidak disyaratkan", "tidak diperlukan"),
    ],
)
def test_a_harmless_edit_is_printed(old, new):
    assert find_refusal(SPK, "spk", old, new) == ""


def test_a_handover_may_say_more_than_its_outcome():
    assert find_refusal(SPK, "bast", "dengan rincian", "dalam keadaan baik dengan rincian") == ""


@pytest.mark.usefixtures("late")
def test_a_tax_basis_beside_an_amount_is_refused_as_such(desk):
    assert "dasar pajak" in propose(desk, "bast", "rupiah)<>", ", belum termasuk PPN,").remark.keterangan


@pytest.mark.usefixtures("late")
def test_an_unlawful_value_is_named_before_it_is_accepted(desk, client):
    propose(desk, "spk", "denda <1/1000 (satu> per", "2/1000 (dua")
    assert "muncul temuan" in words_of(client.get("/paket/1/tinjauan?hanya=spk").text, "butir-1")


@pytest.mark.parametrize(
    ("old", "new", "reason"),
    [
        ("tidak disyaratkan", "disyaratkan", "keputusan"),
        ("dari nilai sebelum Pajak", "dari nilai sesudah Pajak", "dasar pajak"),
        ("Syarat umum dalam lampiran", "Penawaran dinyatakan gugur. Syarat umum dalam lampiran", "keputusan"),
        ("Syarat umum dalam lampiran", "Dinyatakan syarat umum gugur dalam lampiran", "keputusan"),
        ("angsuran uang muka, retensi,", "angsuran uang muka, retensi 10%,", "isian kontraknya"),
    ],
)
def test_the_words_of_an_outcome_or_tax_basis_stay(old, new, reason):
    assert reason in find_refusal(SPK, "spk", old, new)


@pytest.mark.usefixtures("late")
def test_a_struck_clause_leaves_the_penalty_letter_true(desk):
    draft = Draft(desk.download(1, "spk", draft=True))
    heading = draft.find("Produk Dalam Negeri")._p
    struck = [heading]
    while struck[-1].getnext().style != heading.style:
        struck.append(struck[-1].getnext())
    for paragraph in struck:
        paragraph.getparent().remove(paragraph)
    for point in desk.remarks.upload(1, "Sari", "draf.docx", draft.save())[1]:
        desk.remarks.accept(1, "Staf", point.id)
    assert "Produk Dalam Negeri" not in read(desk, "spk")
    assert "ketentuan Denda Keterlambatan dalam Syarat Umum" in read(desk, LETTER)
    assert list_changed_clauses(desk) == {}


@pytest.mark.usefixtures("late")
def test_the_signer_of_a_penalty_reads_the_reworded_clause(desk, client):
    reword(desk, "spk", UNTIL, "tanggal berita acara serah terima")
    assert {place.split(".")[1] for place in list_changed_clauses(desk)} == {LETTER, "ba-pembayaran"}
    names = list(desk.package(1).produced)
    desk.paper_sets.issue(1, "Staf", names[: names.index("bast") + 1])
    assert "sampai dengan tanggal berita acara serah terima" in open_form(client, LETTER).check().text
    (warning,) = list_warnings(issue_asked(desk, 1, [LETTER], "ketentuan-kontrak-diubah")[0], "temuan")
    assert "sampai dengan tanggal berita acara serah terima" in warning
    assert "Periksa apakah jumlah" in warning
    assert f"isian.{LETTER}" not in list_changed_clauses(desk)


@pytest.mark.usefixtures("late")
def test_an_added_clause_on_the_penalty_is_shown_too(desk):
    clause = "Denda paling banyak lima persen."
    desk.fill(1, "Staf", {"isian.kontrak.ketentuan_tambahan": [clause]})
    assert clause in list_changed_clauses(desk)[f"isian.{LETTER}"]


def test_a_punctual_payment_is_not_asked_about_the_penalty(desk):
    desk.begin(load_sample(SPK), "Staf")
    reword(desk, "spk", UNTIL, "tanggal berita acara serah terima")
    assert list_changed_clauses(desk) == {}


def test_a_total_that_follows_its_table_is_no_predicted_finding(desk):
    desk.begin(load_sample(SPK), "Staf")
    desk.fill(1, "Staf", {"paket.hps": None})
    desk.fill(1, "Staf", {"isian.hps.rincian[1].volume": "41 unit"})

    point = propose(desk, "hps", "<41> unit", "42")

    assert desk.remarks.list_effects(1)[point.id].findings == ()
