"""A package's outstanding work: on its page, in the list, and as days pass."""

from datetime import UTC, date, datetime
from io import BytesIO

import pytest
from attrs import evolve
from lxml.html import fromstring
from openpyxl import load_workbook
from starlette.testclient import TestClient

from pbj_rules import ReasonRequiredError
from pbj_rules.app.packages.policy import load_policy
from pbj_rules.app.packages.work import find_work
from tests.app.packages_in_work import PURCHASE, WHO, issue_all, load_unnumbered
from tests.app.web.accounts import connect as connect_as
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.support.staff import UNIT

CONSTRUCTION = "pengadaan-langsung/spk-lengkap-konstruksi-diulang"
MAINTENANCE_END = date(2027, 5, 19)


def on_day(desk, *day):
    return evolve(desk, now=lambda: datetime(*day, 3, tzinfo=UTC))


def connect(desk):
    return TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})


def read(desk, address, path="//main"):
    found = fromstring(connect(desk).get(address).raise_for_status().text).xpath(path)
    return " ".join(" ".join(one.text_content() for one in found).split())


def list_tasks(desk):
    return {one.judul: one for one in find_work(desk.package(1)).tasks}


def list_turns(desk):
    return [actor for actor in ("ppk", "pejabat-pengadaan", "bendahara") if desk.search(pelaku=actor).kasus]


def test_a_purchase_is_finished_when_its_papers_are(desk):
    desk = on_day(desk, 2026, 10, 13)
    desk.begin(load_unnumbered(PURCHASE), WHO)
    (row,) = desk.search(status="selesai").kasus
    assert (row.keadaan, row.peran, row.tenggat) == ("menunggu", None, None)
    assert row.pekerjaan == find_work(desk.package(1)).tasks
    assert [one.tenggat.day for one in row.pekerjaan] == [5, 5, 6, 12, 13]
    assert read(desk, "/paket/1", "//*[@id='judul-akhir']") == "Belum selesai: 5 pekerjaan lagi"
    assert "Selesai" not in read(desk, "/") + read(desk, "/ringkasan")
    assert "Masih ada 5 pekerjaan" in read(desk, "/paket/1/keadaan")
    assert "Kuitansi" in desk.closing.archive(1, WHO, "Keliru").warnings[0]
    assert list_turns(desk) == []
    desk.closing.reopen(1, WHO, "Dilanjutkan")
    turns = [["ppk"], ["ppk"], ["pejabat-pengadaan"], ["ppk"], ["ppk", "bendahara"]]
    for task, actors in zip(row.pekerjaan, turns, strict=True):
        assert list_turns(desk) == actors
        desk.issue(1, WHO, task.naskah)
    assert [(one.keadaan, one.pekerjaan) for one in desk.search(keadaan="selesai").kasus] == [("selesai", ())]
    assert read(desk, "/paket/1", "//*[@id='judul-akhir']") == "Selesai"

    desk.corrections.begin(1, WHO, "kuitansi", "salah rekening")
    (task,) = on_day(desk, 2026, 10, 20).search(pelaku="bendahara").kasus[0].pekerjaan
    assert (task.judul, task.tenggat) == ("Koreksi Kuitansi", date(2026, 10, 13))


def test_a_plan_waits_for_its_method(desk):
    desk.begin({"kasus": "meja", "sop": "proses-utama", "tanggal": "2026-10-05"}, WHO)
    (task,) = desk.search(pelaku="ppk").kasus[0].pekerjaan
    assert (task.judul, task.tenggat) == ("Memilih metode pengadaan", None)


def test_a_skipped_paper_holds_up_nothing(desk):
    desk = on_day(desk, 2026, 10, 5)
    desk.begin(load_unnumbered(PURCHASE), WHO)
    desk.issue(1, WHO, "hps")
    assert [one.naskah for one in list_tasks(desk).values() if not one.menunggu] == [
        "penilaian-katalog",
        "nota-pesanan",
    ]


@pytest.mark.lama
def test_retention_becomes_due_and_overdue_without_an_edit(desk):
    desk = on_day(desk, 2026, 12, 1)
    desk.begin(load_unnumbered(CONSTRUCTION), WHO)
    early = list_tasks(desk)["Pembayaran retensi"]
    assert (early.menunggu, early.tenggat, early.jumlah) == (True, MAINTENANCE_END, None)
    assert issue_all(desk, 1) == []
    tasks = list_tasks(desk)
    assert {title: (one.mulai, one.jumlah) for title, one in tasks.items()} == {
        "Serah terima akhir": (MAINTENANCE_END, None),
        "Pembayaran retensi": (MAINTENANCE_END, 16_095_000),
    }
    (owner,) = tasks["Pembayaran retensi"].pelaku
    for day, is_due, is_late in (
        ((2027, 5, 18), False, False),
        ((2027, 5, 19), True, False),
        ((2027, 6, 1), True, True),
    ):
        assert bool(on_day(desk, *day).search(pelaku=owner).kasus) == is_due
        assert ("Serah terima akhir 1 pekerjaan lain" in read(on_day(desk, *day), "/?tenggat=terlambat")) == is_late
    assert "Pembayaran retensi Rp16.095.000" in read(desk, "/paket/1", "//*[@id='pekerjaan']")
    assert "Mulai 19 Mei 2027" in read(desk, "/paket/1", "//*[@id='pekerjaan']")
    june = on_day(desk, 2027, 6, 15)
    assert "Terlambat: 19 Mei 2027" in read(june, "/paket/1", "//*[@id='pekerjaan']")
    _, row = load_workbook(BytesIO(connect(june).get("/daftar.xlsx?tenggat=terlambat").content)).active.values
    assert (row[8], row[9], row[11].date(), row[12]) == ("Berjalan", "Serah terima akhir", MAINTENANCE_END, 2)

    for task in tasks.values():
        june.drafts.add(1, WHO, task.naskah)
    assert [(one.jenis, one.mulai) for one in list_tasks(june).values()] == [("naskah", MAINTENANCE_END)] * 2
    handover = {"tanggal": "2027-06-15", "tempat": "Puskesmas", "permohonan": "7/ST/2027", "perbaikan": []}
    payment = {"tanggal": "2027-06-15", "tagihan": "8/TAG/2027", "sumber_dana_beban": "APBD Tahun Anggaran 2027"}
    june.fill(1, WHO, {"isian.bast-akhir": handover, "isian.ba-pembayaran[2]": payment})
    assert issue_all(june, 1) == []
    assert june.search().kasus[0].keadaan == "selesai"


def test_the_rest_of_a_contract_is_not_due_before_the_payment_that_it_follows(desk):
    desk, file = on_day(desk, 2026, 12, 1), load_unnumbered(CONSTRUCTION)
    file["isian"]["ba-pembayaran"] = {"tanggal": "2026-12-01", "tagihan": "15/TAG/2026", "persen": 60}
    desk.begin(file, WHO)
    assert issue_all(desk, 1) == []
    (rest,) = (task for title, task in list_tasks(desk).items() if title.startswith("Pembayaran sisa kontrak"))
    assert rest.tenggat == date(2026, 12, 1)


@pytest.mark.lama
def test_retention_waits_for_the_last_instalment(desk):
    desk, file = on_day(desk, 2026, 12, 1), load_unnumbered(CONSTRUCTION)
    file["isian"]["ba-pembayaran"] = {"tagihan": "15/TAG/2026", "persen": 60}
    desk.begin(file, WHO)
    assert issue_all(desk, 1) == []

    def list_payments():
        return [(one.naskah, one.menunggu, one.jumlah) for title, one in list_tasks(desk).items() if "bayar" in title]

    owed = [("ba-pembayaran.2", False, 128_760_000), ("ba-pembayaran.3", True, None)]
    assert list_payments() == owed
    assert read(desk, "/paket/1", "//*[@id='pekerjaan']//button[contains(., 'Pembayaran')]") == (
        "Pembayaran sisa kontrak Rp128.760.000,00"
    )
    desk.drafts.add(1, WHO, "ba-pembayaran.2")
    assert list_payments() == owed
    desk.fill(1, WHO, {"isian.ba-pembayaran[2]": {"tanggal": "2026-12-01", "tagihan": "16/TAG/2026"}})
    assert issue_all(desk, 1) == []
    assert list_payments() == [("ba-pembayaran.3", False, 16_095_000)]


def test_a_terminated_contract_waits_for_no_inspection(desk):
    desk = on_day(desk, 2020, 9, 20)
    desk.begin(load_unnumbered("pelaksanaan-kontrak/kontrak-diputus"), WHO)
    assert "pertanyaan" in [one.jenis for one in list_tasks(desk).values()]
    assert issue_all(desk, 1) == []
    (row,) = desk.search().kasus
    assert (row.status, row.keadaan) == ("menunggu", "kontrak-diputus")
    titles = [task.judul for task in row.pekerjaan]
    assert titles == ["Pencairan jaminan pelaksanaan", "Perhitungan akhir kontrak yang diputus"]
    for address in ("/", "/paket/1"):
        assert "Kontrak diputus" in read(desk, address)
        assert row.pertanyaan not in read(desk, address)


def test_an_exempt_purchase_need_not_be_repeated(desk):
    about = {"nama": "Tagihan listrik", "metode": "lainnya", "jenis": "jasa-lainnya", "pagu": 4_000_000}
    desk.begin({"kasus": "listrik", "sop": "proses-utama", "tanggal": "2026-10-05", "paket": about}, WHO)
    assert desk.search().kasus[0].status == "kembali"
    assert "Tagihan listrik" in read(desk, "/?status=di-luar-aplikasi")
    assert "tidak dicakup aplikasi ini" in read(desk, "/paket/1")
    for address in ("/", "/ringkasan"):
        assert "Di luar aplikasi" in read(desk, address)
        assert "diulang" not in read(desk, address)


def test_a_clerk_types_but_decides_and_issues_only_for_someone(staffed):
    staffed = on_day(staffed, 2026, 10, 13)
    staffed.accounts.separate_duties("administrator")
    file, clerk = load_unnumbered(PURCHASE), staffed.as_account("staf")
    ((fact, value),) = file.pop("fakta").items()
    assert file["paket"]["perangkat_daerah"] == UNIT
    clerk.begin(file, "staf")
    with pytest.raises(ReasonRequiredError):
        clerk.answer(1, "staf", fact, value)
    staffed.as_account("ppk").answer(1, "ppk", fact, value)
    clerk.fill(1, "staf", {"isian.hps.rincian[1].uraian": "Kursi", "isian.nota-pesanan.batas_penyerahan": "2026-10-14"})
    with pytest.raises(ReasonRequiredError):
        clerk.issue(1, "staf", "hps")
    clerk.acting_for("ppk", "Diparaf PPK").issue(1, "staf", "hps")
    treasurer = staffed.as_account("bendahara")
    assert "rincian HPS" in treasurer.package(1).withheld
    assert find_work(treasurer.package(1)) == find_work(staffed.package(1))
    with pytest.raises(ReasonRequiredError):
        treasurer.fill(1, "bendahara", {"isian.nota-pesanan.batas_penyerahan": "2026-10-15"})
    for paper, login in (("nota-pesanan", "pejabat-pengadaan"), ("bast-pembelian", "ppk"), ("kuitansi", "bendahara")):
        staffed.as_account(login).issue(1, login, paper)
    for login in ("bendahara", "pptk"):
        (payment,) = connect_as(staffed, login).get("/api/rekap?tahun=2026").json()["pembayaran"]
        assert payment["bruto"] == 22_200_000


@pytest.mark.usefixtures("own_folder")
def test_an_office_keeps_its_own_role_of_a_shipped_name(desk):
    (desk.office().folder / "wewenang.yaml").write_text(
        "peran:\n  staf: {nama: Pembaca, lingkup: kantor}\n  pptk: {lingkup: kantor}\n"
    )
    policy = load_policy(desk.office())
    assert (policy.peran["staf"].boleh, policy.peran["staf"].menyiapkan) == ((), ())
    assert {"staf", "pptk"} & set(policy.rahasia["rincian-hps"].peran) == {"pptk"}


@pytest.mark.usefixtures("own_folder")
def test_turns_follow_a_changed_issuer(desk):
    desk.begin(load_unnumbered(PURCHASE), WHO)
    (desk.office().folder / "wewenang.yaml").write_text("naskah: {penilaian-katalog: [bendahara]}\n")
    assert list_turns(desk) == ["bendahara"]
