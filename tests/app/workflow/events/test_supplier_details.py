"""An addendum changes the supplier's account, representative or address from its date."""

import docx
import pytest

from pbj_rules import Desk, InputError
from pbj_rules.cli.init import write_office
from pbj_rules.runtime.resources import templates_directory
from tests.app.questions import FOLLOWS_ISSUED
from tests.app.workflow.events.cases import NEW_ACCOUNT, NEW_BANK, OLD_ACCOUNT, amend, monthly, two_deliveries
from tests.app.workflow.events.routes import PlainCase, StoredPackage, plain_in_trials
from tests.app.workflow.money import CLERICAL, bond, contract
from tests.documents.reading_word import whole_text
from tests.support.trials import subset

UNFOLLOWED = "pembayaran-tidak-mengikuti-adendum"
UNPRINTED = "adendum-tak-menyebut"
DIRECTOR = {"nama": "Nama Pengganti", "jabatan": "Direktur Utama"}


@pytest.fixture
def package(begin):
    package = begin(monthly(1))
    package.issue("spk", "ba-pembayaran")
    return package


def pay_asked(package, kind):
    """Return March's payment, which must first be asked about."""
    return package.issue_asked(package.add("ba-pembayaran", "2026-03-03", tagihan="T/3"), kind)


def issue_as_text(package, addendum):
    """Issue an addendum that changes a detail only in words, for which it needs a reason."""
    with pytest.raises(InputError, match="hanya sebagai teks"):
        package.issue(addendum)
    package.fill({"alasan.adendum-hanya-teks": "Sudah ditandatangani demikian"})
    package.issue(addendum)


def list_accounts(paper):
    return [account for account in (OLD_ACCOUNT, NEW_ACCOUNT) if account in whole_text(paper.content)]


def test_later_payments_follow_the_addendum_and_cite_it(package):
    addendum = package.issue(
        amend(package, "2026-02-19", rekening_baru=NEW_BANK, wakil_baru=DIRECTOR, alamat_baru="Jalan Pindah 9")
    )
    text = whole_text(package.pay("2026-03-03").content)
    for new in (NEW_ACCOUNT, "Bank Pengganti", "Nama Pengganti", "Jalan Pindah 9", addendum.nomor):
        assert new in whole_text(addendum.content)
        assert new in text
    for old in (OLD_ACCOUNT, "Bank Rekaan", "Nama Rekaan", "Jalan Rekaan 5"):
        assert old not in text
    assert package.pending == []
    assert UNFOLLOWED not in package.findings


@plain_in_trials
def test_corrections_of_earlier_papers_keep_the_details_of_their_day(package):
    package.issue(amend(package, "2026-02-19", rekening_baru=NEW_BANK, wakil_baru=DIRECTOR))
    package.pay("2026-03-03")
    assert list_accounts(package.correct("ba-pembayaran")) == [OLD_ACCOUNT]
    assert "Nama Pengganti" not in whole_text(package.correct("spk").content)
    assert package.pending == []


@pytest.mark.parametrize("typed", [{}, {"nomor": "9/ADD"}], ids=["unnumbered", "numbered"])
def test_a_draft_redirects_no_payment(package, typed):
    addendum = amend(package, "2026-02-19", rekening_baru=NEW_BANK, **typed)
    with pytest.raises(InputError, match="belum terbit"):
        package.pay("2026-03-03")
    package.issue(addendum, "ba-pembayaran.2")
    assert NEW_ACCOUNT in package.read("ba-pembayaran.2")


@plain_in_trials
def test_the_change_begins_on_its_date_and_outlasts_other_addenda(package):
    package.issue(amend(package, "2026-04-02", rekening_baru=NEW_BANK))
    assert list_accounts(package.pay("2026-03-03")) == [OLD_ACCOUNT]
    assert list_accounts(package.pay("2026-04-02")) == [NEW_ACCOUNT]
    package.issue(amend(package, "2026-04-20", alamat_baru="Jalan Pindah 9"))
    assert list_accounts(package.pay("2026-05-04")) == [NEW_ACCOUNT]
    assert package.pending == []


@plain_in_trials
def test_an_account_typed_into_an_issued_addendum_waits_for_its_correction(package):
    package.issue(amend(package, "2026-02-19", alamat_baru="Jalan Pindah 9"))
    package.fill({"isian.adendum-kontrak[1].rekening_baru": NEW_BANK})
    assert package.pending == ["adendum-kontrak"]
    assert list_accounts(pay_asked(package, FOLLOWS_ISSUED)) == [OLD_ACCOUNT]


@plain_in_trials
def test_a_mistyped_new_account_is_corrected_wherever_it_was_printed(package):
    package.issue(amend(package, "2026-02-19", rekening_baru=NEW_BANK))
    package.pay("2026-03-03")
    package.fill({"isian.adendum-kontrak[1].rekening_baru.nomor": "333000333"})
    assert package.pending == ["adendum-kontrak", "ba-pembayaran.2"]
    package.correct(*package.pending)
    assert "333000333" in package.read("ba-pembayaran.2")


def test_an_account_first_typed_for_a_payment_needs_no_correction_of_the_contract(desk):
    case = monthly(1)
    account = case["isian"]["kontrak"].pop("rekening")
    package = StoredPackage.begin(desk, case)
    assert list_accounts(package.issue("spk")) == []
    package.fill({"isian.kontrak.rekening": account})
    assert package.pending == []
    assert list_accounts(package.issue("ba-pembayaran")) == [OLD_ACCOUNT]


def test_an_addendum_dated_before_an_issued_payment_needs_a_reason(desk):
    package = StoredPackage.begin(desk, monthly(1))
    package.issue("spk", "ba-pembayaran")
    with pytest.raises(InputError, match=r"alasan\.tanggal-mundur.*ba-pembayaran"):
        package.issue(amend(package, "2026-01-20", rekening_baru=NEW_BANK))


@plain_in_trials
def test_a_new_number_does_not_keep_the_old_bank(package):
    with pytest.raises(InputError, match="bank"):
        package.issue(amend(package, "2026-02-19", rekening_baru={"nomor": NEW_ACCOUNT}))


@pytest.mark.parametrize(
    ("subject", "kind"),
    [
        ("Nomor rekening", "rekening penyedia"),
        ("Nama direktur", "wakil penyedia"),
        ("Alamat penyedia", "alamat penyedia"),
    ],
)
def test_a_change_in_free_text_is_asked_about_on_the_next_payment(package, subject, kind):
    change = {"hal": subject, "semula": OLD_ACCOUNT, "menjadi": NEW_ACCOUNT, "mengubah": kind}
    issue_as_text(package, amend(package, "2026-02-19", justifikasi="Rekening lama ditutup", perubahan=[change]))
    assert UNFOLLOWED not in package.findings
    assert "hanya sebagai teks" in str(pay_asked(package, UNFOLLOWED).peringatan)


@plain_in_trials
def test_free_text_that_names_only_the_clause_and_the_bank_asks_too(package):
    change = {"hal": "Pasal 5", "semula": f"Bank Rekaan {OLD_ACCOUNT}", "menjadi": f"Bank Pengganti {NEW_ACCOUNT}"}
    addendum = amend(package, "2026-02-19", justifikasi="Permohonan penyedia", perubahan=[change])
    with pytest.raises(InputError, match="apa yang diubah baris ini"):
        package.issue(addendum)
    package.fill({"isian.adendum-kontrak[1].perubahan[1].mengubah": "rekening penyedia"})
    issue_as_text(package, addendum)
    assert "hanya sebagai teks" in str(pay_asked(package, UNFOLLOWED).peringatan)


@plain_in_trials
def test_a_receipt_follows_the_addendum(begin):
    package = begin(two_deliveries())
    order = {"nomor": "1/NP", "tanggal": "2026-11-03", "nilai": 6_660_000, "mulai": "2026-11-03", "masa_hari": 30}
    package.fill({"penyedia[1].rekening": {"bank": "Bank Rekaan", "nomor": OLD_ACCOUNT}, "isian.kontrak": order})
    package.issue("nota-pesanan", "bast-pembelian", "bast-pembelian.2", "kuitansi")
    addendum = package.issue(amend(package, "2026-11-18", rekening_baru=NEW_BANK))
    assert list_accounts(package.issue("kuitansi.2")) == [NEW_ACCOUNT]
    assert addendum.nomor in package.read("kuitansi.2")
    assert package.pending == []


@plain_in_trials
def test_an_advance_follows_the_addendum(begin):
    terms = {"uang_muka_persen": 50, "jaminan": [bond("uang muka", 44_400_000)], "lingkup": "Laptop"}
    package = begin(contract("Laptop", 88_800_000, {"isian.spk": CLERICAL["spk"]}, **terms))
    package.issue("spk")
    addendum = amend(package, "2026-07-08", rekening_baru=NEW_BANK, nomor="9/ADD")
    advance = package.add("ba-uang-muka", "2026-07-09", rencana=[{"uraian": "Bahan", "jumlah": 44_400_000}])
    with pytest.raises(InputError, match="belum terbit"):
        package.issue(advance)
    package.issue(addendum)
    text = package.issue_text(advance)
    assert NEW_ACCOUNT in text
    assert "9/ADD" in text


def is_warned_of_template(paper):
    return UNPRINTED in [warning.kode for warning in paper.peringatan]


@pytest.mark.parametrize("route", subset([StoredPackage, PlainCase], slice(1)))
def test_an_account_that_the_offices_template_leaves_out_is_asked_about(route, tmp_path):
    write_office(tmp_path / "kantor")
    template = docx.Document(templates_directory() / "adendum-kontrak.docx")
    (clause,) = (paragraph for paragraph in template.paragraphs if "rekening_baru" in paragraph.text)
    clause.clear()
    template.save(tmp_path / "kantor/naskah/adendum-kontrak.docx")
    package = route.begin(Desk.open(tmp_path / "kantor"), monthly(1))
    package.issue("spk")
    assert not is_warned_of_template(package.issue(amend(package, "2026-01-20", alamat_baru="Jalan Pindah 9")))
    assert is_warned_of_template(package.issue_asked(amend(package, "2026-02-19", rekening_baru=NEW_BANK), UNPRINTED))
    assert not is_warned_of_template(package.issue("ba-pembayaran"))
    assert is_warned_of_template(package.issue_confirming([package.add("ba-pembayaran", "2026-03-03")], UNPRINTED)[0])


def test_a_receipt_names_the_account_holder(desk):
    package = PlainCase.begin(desk, two_deliveries())
    package.fill({"penyedia[1].rekening": NEW_BANK | {"atas_nama": "Rina Rekaan"}})
    assert f"{NEW_ACCOUNT} atas nama Rina Rekaan" in package.read("kuitansi")


def test_a_pending_correction_names_the_changed_row(desk):
    package = StoredPackage.begin(desk, two_deliveries())
    package.issue("nota-pesanan")
    package.fill({"isian.nota-pesanan.rincian[1].harga_satuan": 1_110})
    assert "(baris 1): " in package.now.pending[0].pesan
