"""What papers say about one firm never passes to another unasked."""

from datetime import UTC, datetime

import pytest
from attrs import evolve

from pbj_rules import Office, with_values
from pbj_rules.inputs.places import strip_indexes
from pbj_rules.office.issuing.winner_details import list_details
from tests.app.packages_in_work import SPK, WHO, load_unnumbered, read_words
from tests.app.questions import NEW_WINNER as REPLACED
from tests.app.questions import RENAMED, issue_confirming
from tests.app.stage_forms.awards import import_list, load_stated_tender
from tests.documents.fields.bidders.tender import NAMES
from tests.support.trials import subset

ACCOUNT = {"bank": "Bank Lama", "nomor": "111"}
AGENT = {"nama": "Umar Rekaan", "jabatan": "Direktur"}
OTHER = {"nama": "CV Lain", "npwp": "00.555.666.7-735.000", "alamat": "Paringin"}
DETAILS = {
    "isian.adendum-kontrak.rekening_baru": ACCOUNT,
    "isian.adendum-kontrak.wakil_baru": AGENT,
    "isian.adendum-kontrak.alamat_baru": "Jalan Lama",
    "isian.kontrak.rekening": ACCOUNT,
    "isian.kontrak.akta": "Nomor 1",
    "isian.kontrak.jaminan": [{"penerbit": "Bank Lama"}],
    "isian.kuitansi.rekening": "Bank Lama 111",
    "isian.kuitansi.wakil": "Umar Rekaan",
    "isian.bast-pembelian.wakil": "Umar Rekaan",
    "isian.nota-pesanan.alamat_penyedia": "Jalan Lama",
}
RECORD = {"penyedia[1].rekening": ACCOUNT, "penyedia[1].wakil": AGENT, "penyedia[1].alamat": "Jalan Lama"}
NEW_WINNER = {"penyedia[2].penawaran.gugur": None, "penyedia[2].penawaran.tahap_gugur": None}


@pytest.fixture
def desk(award_desk):
    """The tender's office, on a day after its last paper."""
    return evolve(award_desk, now=lambda: datetime(2026, 10, 12, tzinfo=UTC))


@pytest.fixture
def other(desk):
    """A firm from package 1."""
    desk.begin({"kasus": "lain", "sop": "proses-utama", "tanggal": "2026-03-02", "penyedia": [OTHER]}, WHO)
    return desk.parties.search("penyedia", "lain")[0]


def begin_order(desk, values):
    case = with_values(load_unnumbered(SPK), {"penyedia": [{"nama": "CV Maju"}], "isian.kontrak.rekening": None})
    return desk.begin(with_values(case, values), WHO)


def rename(desk, values=None, row=1):
    identity = {f"penyedia[{row}].{name}": OTHER[name] for name in ("nama", "npwp")}
    return " ".join(desk.fill(2, WHO, identity | (values or {})).moved)


def test_every_detail_is_listed():
    details = list_details(Office.open().templates, with_values({}, DETAILS))
    assert {strip_indexes(detail.place): detail.value for detail in details} == DETAILS


@pytest.mark.parametrize("place", subset([*DETAILS, *RECORD], slice(1)))
@pytest.mark.usefixtures("other")
def test_a_new_name_is_asked_about_each_detail_that_stayed(desk, place):
    begin_order(desk, {place: (DETAILS | RECORD)[place]})
    assert "masih milik “CV Maju”" in rename(desk)
    assert not desk.fill(2, WHO, {"penyedia[1].nama": "CV. Lain", place: None}).moved


@pytest.mark.parametrize(
    "edit", [{"isian.kontrak.rekening": ACCOUNT}, {"isian.adendum-kontrak[2]": {"alamat_baru": "Jalan Baru"}}]
)
@pytest.mark.usefixtures("other")
def test_an_edit_of_one_detail_does_not_settle_another(desk, edit):
    begin_order(desk, {"isian.adendum-kontrak.rekening_baru": ACCOUNT})
    assert "tetapi rekening baru masih milik" in rename(desk, edit)


@pytest.mark.usefixtures("other")
def test_the_npwp_may_be_typed_before_the_name(desk):
    begin_order(desk, {"isian.kontrak.rekening": ACCOUNT})
    desk.fill(2, WHO, {"penyedia[1].npwp": OTHER["npwp"]})
    assert "tetapi rekening masih milik" in rename(desk)


@pytest.mark.lama
def test_picking_after_an_issued_addendum_asks_for_its_correction(desk, other):
    package = desk.begin(load_stated_tender({"isian.adendum-kontrak[1].rekening_baru": ACCOUNT}), WHO)
    names = [paper.id for paper in package.papers]
    desk.paper_sets.issue(2, WHO, [*names[: names.index("kontrak") + 1], "spmk", "adendum-kontrak"])
    addendum = desk.download(2, "adendum-kontrak")
    picked = desk.parties.pick(2, WHO, "penyedia[1]", other.kunci)
    assert {"kontrak", "adendum-kontrak"} <= {pending.naskah for pending in picked.pending}
    assert desk.download(2, "adendum-kontrak") == addendum
    payment = read_words(desk, 2, "ba-pembayaran")
    assert NAMES[0] in payment
    assert ACCOUNT["bank"] in payment
    assert OTHER["nama"] not in payment


def test_a_picked_firm_may_have_the_same_address(desk, other):
    begin_order(desk, {"penyedia[1].alamat": OTHER["alamat"]})
    assert not desk.parties.pick(2, WHO, "penyedia[1]", other.kunci).moved


@pytest.mark.lama
def test_only_the_winner_owns_the_contracts_account(desk, other):
    desk.begin(load_stated_tender(), WHO)
    assert "rekening" not in rename(desk, row=4)
    desk.undo(2, WHO)
    assert "rekening" in rename(desk, row=1)
    desk.undo(2, WHO)
    picked = desk.parties.pick(2, WHO, "penyedia[1]", other.kunci)
    assert any("rekening" in warning and NAMES[0] in warning for warning in picked.moved)


def test_a_firm_is_remembered_by_its_latest_addendum(desk):
    addenda = [
        {"tanggal": "2026-08-03", "rekening_baru": ACCOUNT},
        {"tanggal": "2026-07-01", "rekening_baru": {"bank": "Bank Antara", "nomor": "222"}},
    ]
    begin_order(desk, {"isian.adendum-kontrak": addenda})
    assert desk.parties.search("penyedia", "maju")[0].isi["rekening"] == ACCOUNT


@pytest.mark.lama
@pytest.mark.parametrize(
    ("before", "after", "asked"),
    [
        (NEW_WINNER, {}, {"rekening", "rekening baru"}),
        (NEW_WINNER, {"isian.kontrak.rekening.nomor": "999"}, {"rekening baru"}),
        ({"penyedia[6]": OTHER | {"penawaran": {"harga": 2_200_000_000}}}, {}, {"rekening", "rekening baru"}),
        ({"penyedia[1].nama": "PT Aspal Nusaa"}, {}, set()),
        ({"penyedia": load_stated_tender()["penyedia"][::-1]}, {}, set()),
    ],
    ids=["failed", "retyped", "removed", "respelled", "reordered"],
)
def test_a_winner_that_changed_among_drafts_is_asked_about(desk, before, after, asked):
    desk.begin(load_stated_tender(before | {"isian.adendum-kontrak[1].rekening_baru": ACCOUNT}), WHO)
    package = desk.fill(1, WHO, {"penyedia": load_stated_tender()["penyedia"], **after})
    names = [paper.id for paper in package.papers]
    wanted = [*names[: names.index("kontrak") + 1], "spmk", "adendum-kontrak"]
    papers = issue_confirming(desk, 1, wanted, REPLACED, RENAMED)
    notes = " ".join(paper.catatan or "" for paper in papers)
    assert {name for name in ("rekening", "rekening baru") if f"Pastikan {name} yang diketik" in notes} == asked
    is_respelled = "penyedia[1].nama" in before  # one letter may tell two firms apart
    assert ("masih milik" in notes) == is_respelled


@pytest.mark.lama
@pytest.mark.parametrize("is_listed_later", [True, False])
def test_a_winner_that_the_offices_list_displaced_is_asked_about(desk, client, is_listed_later):
    passed = {f"penyedia[3].{name}": None for name in ("kualifikasi", "penawaran.gugur", "penawaran.tahap_gugur")}
    if not is_listed_later:
        import_list(client, NAMES[2], "03.333.333.3-733.000")
    package = desk.begin(load_stated_tender(passed | {"daftar_hitam": None, "sumber_daftar_hitam": None}), WHO)
    import_list(client, NAMES[2], "03.333.333.3-733.000")
    names = [paper.id for paper in package.papers]
    contract = issue_confirming(desk, 1, names[: names.index("kontrak") + 1], REPLACED)[-1]
    assert ("Pastikan rekening" in (contract.catatan or "")) is is_listed_later


@pytest.mark.parametrize(
    ("paper", "account"),
    subset([("ba-pembayaran", "kontrak.rekening"), ("adendum-kontrak", "adendum-kontrak.rekening_baru")], slice(1)),
)
def test_an_unstated_account_holder_is_listed_as_a_default(desk, paper, account):
    def list_computed():
        return [strip_indexes(one.item.places[0]) for one in desk.paper_sets.preview(1, [paper]).computed]

    holder = f"isian.{account}.atas_nama"
    begin_order(desk, {})
    desk.drafts.add(1, WHO, paper)
    desk.fill(1, WHO, {f"isian.{account}": ACCOUNT})
    assert holder in list_computed()
    desk.fill(1, WHO, {holder: "Umar Rekaan"})
    assert holder not in list_computed()
