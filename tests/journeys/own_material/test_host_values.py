"""A host's numbers, hours, official names and decimal context are taken as meant."""

import json
from datetime import UTC, datetime, time, timedelta, timezone
from decimal import ROUND_DOWN, Context, Decimal, FloatOperation, Inexact, Rounded, localcontext

import pytest
from attrs import evolve

from pbj_rules import InputError, missing, why_not, with_values
from pbj_rules.app.admin.importing import import_packages
from pbj_rules.runtime.resources import samples_directory
from tests.app.records.purchases import buy
from tests.documents.reading_word import whole_text
from tests.importing.bills import HEAD, propose
from tests.journeys.own_material.offices import (
    ACCOUNT,
    AUDIT,
    CHECK,
    CLEAN,
    TENDER,
    issue,
    own_office,  # noqa: F401
)

HOSTILE = Context(prec=3, rounding=ROUND_DOWN, traps=[Inexact, Rounded, FloatOperation])
ONE_SEN_ABOVE = with_values(TENDER, {"paket.pagu": Decimal("100000000000.01")})
WIB = timezone(timedelta(hours=7))
FULL = samples_directory() / "proses-utama/pengadaan-lengkap-konsultansi.yaml"
CALLS = {
    "result": lambda office: office.prepare(ONE_SEN_ABOVE).result.to_json(),
    "engine": lambda office: office.engine.evaluate(ONE_SEN_ABOVE).to_json(),
    "case": lambda office: office.engine.read(ONE_SEN_ABOVE).to_dict(),
    "questions": lambda office: office.engine.questions(office.engine.read(ONE_SEN_ABOVE)),
    "missing": lambda office: missing(office, ONE_SEN_ABOVE).kurang,
    "why-not": lambda office: why_not(office, ONE_SEN_ABOVE, "penetap-pemenang=pokja").ways,
    "schedule": lambda office: office.schedule(ONE_SEN_ABOVE).to_dict(),
    "papers": lambda office: [one.content for one in office.render(FULL)],
    "checks": lambda office: office.check(FULL),
    "bill": lambda _: propose(HEAD + "1|Galian|12,345|m3|123.456,78|1.524.073,95\n|Jumlah||||1.524.073,95\n"),
}


@pytest.mark.parametrize("call", CALLS)
def test_a_decimal_context_changes_nothing(office, call):
    with localcontext(HOSTILE):
        found = CALLS[call](office)
        with pytest.raises(Inexact):  # the host keeps its context
            Decimal(1) / 3
    assert found == CALLS[call](office)


def test_one_sen_above_the_threshold_with_twelve_digits(office):
    with localcontext(prec=12):
        assert office.evaluate(ONE_SEN_ABOVE).get_decision("penetap-pemenang").nilai == "pa-kpa"


def test_a_decimal_context_changes_no_recap(desk):
    desk = evolve(desk, now=lambda: datetime(2026, 10, 13, 3, tzinfo=UTC))  # the day of the receipts
    with localcontext(HOSTILE):
        for name, price in ("a", "1234567.89"), ("b", "1134567.89"):
            buy(desk, name, {"isian.nota-pesanan.rincian[1].harga_satuan": Decimal(price)})
        found = desk.recap.read(2026).to_dict(["penyedia"])
        assert desk.recap.export(2026)
    assert found == desk.recap.read(2026).to_dict(["penyedia"])


def test_a_decimal_context_changes_no_imported_budget(desk):
    table = "Nama Paket;Pagu;Jenis Pengadaan;Metode\n"
    table += "Meja;1.234.567.890,12;Barang;Tender\nKursi;987.654.321,09;Barang;Tender"
    with localcontext(HOSTILE):
        import_packages(desk.recap.session, table.encode(), "Sari", "semua", lambda *_: None)
        assert desk.search()
    assert {one.typed.paket["pagu"] for one in desk.packages()} == {Decimal("1234567890.12"), Decimal("987654321.09")}


@pytest.mark.parametrize("number", [7, "7"])
def test_a_register_gives_an_integer(office, number):
    assert (
        issue(office, AUDIT, ACCOUNT, numbers=lambda _, new: number if new else None).nomor == "027/7/LPSE/PBJ/IX/2020"
    )


@pytest.mark.parametrize("route", ["mapping", "with_values", "stored"])
@pytest.mark.parametrize(
    ("hour", "printed"),
    [
        (time(9, 15, 30), "09.15"),
        (time(0, 0), "00.00"),
        (time(8, 15, tzinfo=WIB), "09.15 WITA"),
        (datetime(2020, 9, 14, 1, 15, 2, 345, tzinfo=UTC), "09.15 WITA"),
        (datetime(2020, 9, 13, 23, 30, tzinfo=WIB), "00.30 WITA"),
        ("2020-09-14T01:15:00Z", "09.15 WITA"),
        ("09.00 s.d. selesai", "09.00 WITA s.d. selesai"),
    ],
)
def test_an_hour_is_printed_in_the_offices_zone(office, route, hour, printed):
    case = CLEAN | {"isian": {CHECK: {"jam": hour}}}
    if route == "with_values":
        case = with_values(CLEAN, {f"isian.{CHECK}.jam": hour})
    if route == "stored":
        case = json.loads(json.dumps(office.engine.read(case).to_dict()))
    assert printed in whole_text(office.render(case, only=[CHECK])[0].content)


def test_an_account_letter_leaves_out_an_unknown_website(office):
    assert "Laman SPSE" not in whole_text(office.render(AUDIT, only=[ACCOUNT])[0].content)


@pytest.mark.parametrize(
    ("place", "official", "ours"),
    [
        ("paket.jenis", "Pekerjaan Konstruksi", "konstruksi"),
        ("paket.jenis", "Jasa Konsultansi", "konsultansi"),
        ("isian.kontrak.jenis", "Gabungan Lumsum dan Harga Satuan", "gabungan"),
        ("fakta.perubahan_dokumen", "tidak ada", []),
    ],
)
def test_official_names(office, place, official, ours):
    first, second = (office.prepare(with_values(TENDER, {place: name})).case.to_dict() for name in (official, ours))
    assert first == second


def test_an_unquoted_degree_is_told_to_be_quoted(office, tmp_path):
    text = "kasus: a\nsop: tender-seleksi\ntanggal: 2020-09-14\npejabat: {ppk: {nama: Nama Wakil, S.T.}}"
    (tmp_path / "kasus.yaml").write_text(text, "utf-8")
    with pytest.raises(InputError, match=r"kutip|petik"):
        office.render(tmp_path / "kasus.yaml")
