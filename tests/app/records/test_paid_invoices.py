"""An invoice that was paid before is noticed, in its own package and in any other."""

import json
import re
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, date, datetime
from functools import partial
from pathlib import Path
from random import Random
from threading import Barrier, BrokenBarrierError

import pytest
from attrs import evolve
from lxml import html
from sqlalchemy import insert, select
from starlette.testclient import TestClient

from pbj_rules import Desk, InputError, Office
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.documents.fields.payments import Payment
from pbj_rules.documents.finals.invoices import identify_invoice
from pbj_rules.inputs.places import with_values
from pbj_rules.office.issuing.finders import invoices
from pbj_rules.store.payments.queries import PaymentQueries
from pbj_rules.store.payments.table import save_invoice
from pbj_rules.store.tables import ISSUED
from tests.app.packages_in_work import PURCHASE, WHO, load_unnumbered
from tests.app.records.purchases import buy, date_purchase
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.workflow.purchases import FIRST, NOW, Screen, row
from tests.support.answering import ANSWER, plan_answers, refuse
from tests.support.desk_fixtures import desk_for_purchases  # noqa: F401
from tests.support.staff import staff_office
from tests.support.yaml_files import load_yaml

TWICE = Path(__file__).with_name("inputs") / "termin-dobel.yaml"
PAID_BEFORE = "alasan.tagihan-sudah-dibayar-"
NOTICED = "Yang terdahulu"
CITED = "isian.kuitansi.bukti_pembelian"
PRICE = "isian.nota-pesanan.rincian[1].harga_satuan"
# The spellings of each supplier's name, and of its tax number.
SUPPLIERS = [
    (
        ("CV Tunggal Jaya", "cv. tunggal  jaya", "TUNGGAL JAYA, CV", "CV Tungal Jaya"),
        ("07.234.567.1-735.000", "072345671735000", "0072345671735000"),
    ),
    (("Toko Pasar Dua", "TOKO PASAR DUA", "Pasar Dua"), ("06.234.567.3-735.000", "0062345673735000")),
]
NUMBERS = ("F-{}", "f-{}", "F - {}", "No. F-{}", "Nomor: F-{}", "Nota no.f-{}")
DATES = (" tanggal 3 Oktober {}", " tgl. 03/10/{}", ", 3 Okt {}", " tanggal {}-10-03", " (3-10-{})", "")


@pytest.fixture
def stored_desk(same_path, address):
    """A desk on each kind of store."""
    write_office(same_path / "kantor")
    office = Office.open(same_path / "kantor", register=address)
    return Desk(lambda: office, lambda: NOW)


def issue_payment(desk, package, name="kuitansi"):
    """Return a payment. One that notices an earlier payment must first be refused, with that question."""
    try:
        paper = desk.issue(package, WHO, name)
    except InputError as error:
        problems = error.problems
    else:
        assert NOTICED not in paper.catatan
        return paper
    desk.fill(package, WHO, plan_answers(problems))
    paper = desk.issue(package, WHO, name)
    assert any(problem.path.startswith(PAID_BEFORE) for problem in problems) == (NOTICED in paper.catatan)
    return paper


def answer_repeat(case, issue):
    """Return a case with the answers to its only problems, which are that invoices were paid before."""
    answers = plan_answers(refuse(lambda: issue(case)))
    assert [path for path in answers if not path.startswith(PAID_BEFORE)] == []
    return with_values(case, answers)


def pay(desk, name, changes):
    """Return the receipt of a new purchase."""
    return issue_payment(desk, buy(desk, name, {CITED: None} | changes, issue=False))


def begin_contract(desk, changes):
    """Return the package of two instalments, with the papers issued that its payments cite."""
    contract = desk.begin(with_values(load_yaml(TWICE.read_bytes()), changes), WHO).id
    for name in ("spk", "spmk", "ba-pemeriksaan-termin"):
        desk.issue(contract, WHO, name)
    return contract


def identify(cited, day=date(2026, 12, 10), name="CV Tunggal Jaya", npwp="", amount=1_000_000):
    return identify_invoice(Payment(bruto=amount, penyedia=name, npwp=npwp, tagihan=cited), day)


def is_found(first, second):
    """Return whether the index leads from one invoice to the other, and the comparison agrees."""
    return bool(set(first.list_keys()) & set(second.list_keys())) and first.is_same(second)


def spell(random, supplier, number, year):
    """Return the values of a purchase that cites an invoice in one of its spellings."""
    names, tax_numbers = SUPPLIERS[supplier]
    return date_purchase(year) | {
        "penyedia[1].nama": random.choice(names),
        "penyedia[1].npwp": random.choice(tax_numbers),
        CITED: random.choice(NUMBERS).format(number) + random.choice(DATES).format(year),
        PRICE: random.choice((2_000_000, 2_220_000)),
        "isian.kuitansi.tanggal": f"{year}-10-{random.randint(13, 15)}",
    }


@pytest.mark.parametrize("seed", [1, *(pytest.param(seed, marks=pytest.mark.lama) for seed in range(2, 6))])
def test_every_repeat_is_noticed_and_nothing_else(stored_desk, seed):
    desk = evolve(stored_desk, now=lambda: datetime(2027, 11, 1, tzinfo=UTC))
    random = Random(seed)
    invoices, receipts, outcomes = {}, {}, set()  # by package, of the payments that count
    acts = ["pay"] * 9 + ["respell", "correct", "cancel", "cancel paid"]
    random.shuffle(acts)
    open_packages = []
    for step, act in enumerate(["pay"] * 3 + acts):
        invoice = (random.randrange(2), random.choice((1, 19)), random.choice((2026, 2026, 2027)))
        if act == "pay":
            values = spell(random, *invoice)
            package = buy(desk, f"beli-{step}", values, issue=False)
            open_packages.append(package)
        elif act.startswith("cancel"):
            package = open_packages.pop(random.randrange(len(open_packages)))
            desk.closing.cancel(package, WHO, "Toko tutup", paid=act == "cancel paid")
            if act == "cancel":
                del invoices[package]
            continue
        else:
            package = random.choice(open_packages)
            year = invoices[package][2]
            invoice = invoices[package] if act == "respell" else (*invoice[:2], year)
            values = spell(random, *invoice)
            desk.corrections.begin(package, WHO, "kuitansi", "Salah ketik")
            desk.fill(package, WHO, values)
        is_new = invoices.get(package) != invoice
        earlier = {receipts[other] for other in invoices if is_new and invoices[other] == invoice}

        paper = issue_payment(desk, package)

        named = paper.catatan.partition(NOTICED)[2]
        assert named.count("Kuitansi nomor") == len(earlier), (act, values, paper.catatan)
        assert all(f"nomor {number} tanggal" in named for number in earlier), (act, values, paper.catatan)
        invoices[package], receipts[package] = invoice, paper.nomor
        outcomes.add(bool(earlier))
    assert outcomes == {True, False}


@pytest.mark.parametrize(
    "cited",
    [
        "f-19 TANGGAL 3 DESEMBER 2026",
        " F - 19  tanggal 03-12-2026",
        "F 19",
        "F19",
        "No.F-19, tgl 3/12/26",
        "Faktur No: F-19 tertanggal 3 Des. 2026",
        "Invoice #F-19",
        "F-19 tanggal 3.12.2026",
        "F-19 tanggal Kamis, 3 Desember 2026",
        "F-19 tanggal 3-Des-2026",
        "F-19 tgl 3 Desember",
        "F-19, 3 Desember",
        "F-19, 3 Des",
        "F-19 (3-Des.)",
        "F-19 tgl3/12/2026",
        "F-19 3/12/2026",
        "tanggal 3 Desember 2026 nomor F-19",
        "Nota tanggal 3 Desember 2026, No. F-19",
        "Nota pembelian No. F-19 tanggal 3 Desember 2026",
        "Faktur penjualan Nomor F-19",
    ],
)
def test_a_spelling_does_not_hide_an_invoice(cited):
    assert is_found(identify("F-19 tanggal 3 Desember 2026"), identify(cited, amount=500_000))


@pytest.mark.parametrize(
    ("first", "second"), [("INV/001/2026", "INV 001 2026"), ("FK 2026 0088", "FK-2026-0088"), ("77 81", "7781")]
)
def test_a_space_may_be_a_separator_or_nothing(first, second):
    assert is_found(identify(first), identify(second, amount=500_000))


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("045/SJ/XII/2026", "045/SJ/XII/26"),
        ("045/SJ/XII/2026", "45/SJ/12/2026"),
        ("045/SJ/XII/26", "45-sj-12-2026 tgl 3/12/26"),
        ("INV/001/2026", "INV/001/26"),
        ("7781", "7.781"),
    ],
)
@pytest.mark.parametrize("day", [date(2026, 12, 17), date(2027, 1, 4)])
def test_a_numbers_month_year_and_figures_have_several_spellings(first, second, day):
    is_of_last_year = day.year == 2026 or first != "7781"
    assert is_found(identify(first), identify(second, day, amount=500_000)) == is_of_last_year


@pytest.mark.parametrize(
    ("first", "second", "is_asked"),
    [
        ("Warung Bu Sri", "Warung Ibu Sri", True),
        ("Warung Ibu Sri", "Wr. Bu Sri", True),
        ("Toko Jaya", "Tk. Jaya", True),
        ("Rumah Makan Sederhana", "RM Sederhana", True),
        ("Toko Sumber Rejeki", "Toko Sumber Rezeki", True),
        ("CV Tunggal Jaya", "CV Tungal Jaya", True),
        ("Warung Bu Sri", "Warung Bu Ani", False),
        ("Toko Maju Jaya", "Toko Makmur Jaya", False),
        ("Toko Karya 1", "Toko Karya 12", False),
        ("Toko Sumber A", "Toko Sumber B", False),
    ],
)
@pytest.mark.parametrize("cited", ["55", ""])
def test_a_shortened_name_without_a_tax_number_is_asked_about(first, second, is_asked, cited):
    assert is_found(identify(cited, name=first), identify(cited, name=second)) == is_asked
    assert is_found(identify(cited, name=second), identify(cited, name=first, npwp="072345671735000")) == is_asked


@pytest.mark.parametrize(
    "cited",
    [
        "F-19 dan F-20",
        "Nota F-18, F-19, F-20",
        "F-19; G-3",
        "G-3 & F-19",
        "F-18 tanggal 1 Desember 2026 dan F-19 tanggal 3 Desember 2026",
        "F-18 tgl 1/12/2026, F-19 tgl 3/12/2026",
        "F-19, termin 2",
    ],
)
def test_each_invoice_in_one_field_counts(cited):
    assert is_found(identify(cited), identify("F-19", amount=500_000))
    assert not is_found(identify(cited), identify("F-21, termin 2", amount=500_000))


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("Invoice 457", "INV 457"),
        ("INV/012/XII/2026", "012/XII/2026"),
        ("600 (ATK)", "600"),
        ("700/14-12-2026", "700 tanggal 14 Desember 2026"),
    ],
)
def test_part_of_a_number_is_asked_about_if_the_amount_is_the_same(first, second):
    later = date(2026, 12, 17)
    assert is_found(identify(first), identify(second, later))
    assert not is_found(identify(first), identify(second, later, amount=500_000))


def test_a_mistyped_year_does_not_hide_an_invoice_whose_number_has_the_right_one():
    first, second = (f"INV/012/XII/2026 tanggal 14 Desember {year}" for year in (2026, 2025))
    assert is_found(identify(first), identify(second, amount=500_000))


@pytest.mark.parametrize(
    ("paper", "entry", "sample"),
    [
        ("kuitansi", "bukti_pembelian", PURCHASE),
        ("ba-pembayaran", "tagihan", "pengadaan-langsung/spk-lengkap-barang"),
    ],
)
def test_a_wrong_year_is_doubted_in_the_text_as_in_the_dates_own_field(desk, paper, entry, sample):
    case, place = load_unnumbered(sample), f"isian.{paper}.{entry}"
    paid = Office(desk.office()).prepare(case).context(paper)["tanggal"]
    wrong = paid.replace(year=paid.year - 1)
    spellings = {
        place: {place: f"F-19 tanggal {wrong:%d/%m/%Y}"},
        f"{place}_tanggal": {place: "F-19", f"{place}_tanggal": wrong},
    }
    for doubted, values in spellings.items():
        findings = Office(desk.office()).check(with_values(case, values))
        (doubt,) = [finding for finding in findings if doubted in finding.tempat]
        assert (doubt.tingkat, doubt.tempat[0]) == ("periksa", doubted)
        assert str(wrong.year) in doubt.pesan


def test_a_note_without_a_number_is_known_by_its_own_date(stored_desk):
    first = pay(stored_desk, "pertama", {CITED: "Nota tanggal 12 Oktober 2026"})
    other = pay(stored_desk, "lain", {CITED: "Nota tanggal 9 Oktober 2026", "isian.kuitansi.tanggal": "2026-10-14"})
    same = pay(stored_desk, "sama", {CITED: "nota tgl 12/10/2026", "isian.kuitansi.tanggal": "2026-10-15"})
    assert NOTICED not in other.catatan
    assert first.nomor in same.catatan.partition(NOTICED)[2]


def test_the_doubt_names_the_supplier_as_it_was_written_then(desk):
    shop = {CITED: "55", "penyedia[1].npwp": None, "penyedia[1].pkp": False, "penyedia[1].status_pph": "tanpa NPWP"}
    pay(desk, "pertama", shop | {"penyedia[1].nama": "Warung Ibu Sri"})
    second = pay(desk, "kedua", shop | {"penyedia[1].nama": "Wr. Bu Sri"})
    assert "kepada Warung Ibu Sri" in second.catatan.partition(NOTICED)[2]


@pytest.mark.parametrize("npwp", ["07.234.567.1-753.000", "6311010101800001"])
def test_a_namesake_with_a_mistyped_or_personal_tax_number_is_asked_about(npwp):
    first = identify("F-19", npwp="07.234.567.1-735.000")
    assert is_found(first, identify("F-19", npwp=npwp))
    assert not is_found(first, identify("F-19", name="CV Tunggal Jaya Abadi", npwp=npwp))


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("45/SJ/XI/2026", "45/SJ/XII/26"),
        ("45/SJ/XII/25", "45/SJ/XII/26"),
        ("F-26", "F-2026"),
        ("F-19", "F-190"),
        ("F-19", "G-19"),
        ("1/12/KU", "11/2/KU"),
        ("F-19 tanggal 3 Desember 2025", "F-19 tanggal 3 Desember 2026"),
        ("INV/01/12/2026", "INV/02/12/2026"),
        ("INV-2026-12-01", "INV-2026-12-02"),
        ("A1/01/12/2026", "A1/02/12/2026"),
    ],
)
def test_other_invoices_are_told_apart(first, second):
    assert not is_found(identify(first), identify(second))


@pytest.mark.parametrize("cited", ["INV/01/12/2026", "INV-2026-12-01", "12/10/2026 tanggal 3 Desember 2026"])
def test_a_number_that_looks_like_a_date_is_still_a_number(cited):
    assert is_found(identify(cited), identify(cited, date(2026, 12, 17)))


@pytest.mark.parametrize("cited", ["F-19 tanggal 28 Desember 2026", "F-19 tgl 28/12/26", "19/KU/2026"])
def test_decembers_invoice_is_the_same_in_january(cited):
    assert is_found(identify(cited, date(2026, 12, 29)), identify(cited, date(2027, 1, 4)))


def test_the_name_decides_only_where_a_tax_number_is_missing():
    first = identify("F-19", npwp="07.234.567.1-735.000")
    assert is_found(first, identify("F-19", name="tunggal jaya, cv"))
    assert not is_found(first, identify("F-19", name="CV Lain"))
    assert not is_found(first, identify("F-19", npwp="06.234.567.3-735.000"))


def test_without_a_number_supplier_day_and_amount_must_all_match(desk):
    first = pay(desk, "pertama", {})
    other_supplier = {"penyedia[1].nama": "CV Lain", "penyedia[1].npwp": "06.234.567.3-735.000"}
    assert NOTICED not in pay(desk, "toko", other_supplier).catatan
    assert NOTICED not in pay(desk, "hari", {"isian.kuitansi.tanggal": "2026-10-14"}).catatan
    assert NOTICED not in pay(desk, "jumlah", {PRICE: 2_000_000}).catatan
    assert first.nomor in pay(desk, "sama", {}).catatan.partition(NOTICED)[2]


@pytest.mark.parametrize(
    ("paper", "cited"),
    [("ba-uang-muka", "7/KU/2026"), ("ba-pembayaran", "10/ku/2026 tgl 8/9/2026")],
)
@pytest.mark.parametrize("is_receipt_first", [True, False])
def test_a_contracts_payments_are_compared_with_other_packages(desk, paper, cited, is_receipt_first):
    contract = begin_contract(desk, {})
    if paper == "ba-pembayaran":
        desk.issue(contract, WHO, "ba-uang-muka")
    firm = {"penyedia[1].nama": "Karya Ulin", "penyedia[1].npwp": "0042345678735000", CITED: cited}
    payments = [(contract, paper), (buy(desk, "beli", firm, issue=False), "kuitansi")]
    if is_receipt_first:
        payments.reverse()

    first, second = [issue_payment(desk, package, name) for package, name in payments]

    assert NOTICED not in first.catatan
    assert first.nomor in second.catatan.partition(NOTICED)[2]


@pytest.mark.parametrize(("cited", "is_repeat"), [("No. 10/ku/2026", True), ("7/KU/2026", True), ("11/KU/2026", False)])
def test_an_instalment_is_compared_with_its_own_package(desk, cited, is_repeat):
    contract = begin_contract(desk, {"isian.ba-pembayaran[2].tagihan": f"{cited} tanggal 8/9/2026"})
    for name in ("ba-uang-muka", "ba-pembayaran"):
        assert NOTICED not in desk.issue(contract, WHO, name).catatan
    assert (NOTICED in issue_payment(desk, contract, "ba-pembayaran.2").catatan) == is_repeat


def test_payments_that_are_issued_together_are_each_calculated_once(desk, monkeypatch):
    contract = begin_contract(desk, {})
    read, keys = invoices._read_payment, []

    def count_reading(graph, terms, key):
        keys.append(key)
        return read(graph, terms, key)

    monkeypatch.setattr(invoices, "_read_payment", count_reading)
    names = ["ba-uang-muka", "ba-pembayaran", "ba-pembayaran.2"]
    desk.fill(contract, WHO, plan_answers(refuse(lambda: desk.paper_sets.issue(contract, WHO, names))))
    keys.clear()
    desk.paper_sets.issue(contract, WHO, names)
    assert len(keys) == len(set(keys)) == 3


def test_funds_for_swakelola_are_compared_by_day_and_amount(desk):
    case = load_unnumbered("swakelola/swakelola-tipe-iii-lengkap")

    def issue(case):
        papers = Office(desk.office()).render(case, final=True)
        return next(paper for paper in papers if paper.id == "pembayaran-swakelola")

    first = issue(with_values(case, {"kasus": "satu", "paket.kode_rup": "71000001"}))
    second = issue(answer_repeat(with_values(case, {"kasus": "dua", "paket.kode_rup": "71000002"}), issue))

    assert NOTICED not in first.catatan
    assert first.nomor in second.catatan.partition(NOTICED)[2]


@pytest.mark.parametrize("has_store", [True, False])
def test_the_library_asks_about_two_instalments_on_one_invoice(desk, has_store):
    papers = ("kontrak", "ba-uang-muka", "ba-pemeriksaan-termin[1]", "ba-pembayaran[1]", "ba-pembayaran[2]")
    numbers = {f"isian.{paper}.nomor": f"{position}/PPK/2026" for position, paper in enumerate(papers, 1)}
    office = Office(desk.office()) if has_store else Office.open()
    case = with_values(load_yaml(TWICE.read_bytes()), numbers)

    issue = partial(office.render, only=["ba-pembayaran"], final=True)

    first, second = issue(answer_repeat(case, issue))

    assert NOTICED not in first.catatan
    assert "tagihan-sudah-dibayar" in [warning.kode for warning in second.peringatan]


def test_the_command_asks_about_them_and_then_issues_both(desk, tmp_path, capsys):
    options = ["--kantor", str(desk.office().folder), "--final", "--out", str(tmp_path)]
    assert main(["run", str(TWICE), *options]) == 2
    said = " ".join(capsys.readouterr().err.split())
    assert said.count("10/KU/2026 tanggal 8 September 2026 dari CV Karya Ulin tampaknya sudah pernah dibayar") == 1
    assert not list(tmp_path.glob("*.docx"))

    path = re.search(rf"{PAID_BEFORE}k\w+", said)[0]
    answered = tmp_path / "dijawab.json"
    answered.write_text(json.dumps(with_values(load_yaml(TWICE.read_bytes()), {path: ANSWER}), default=str))
    assert main(["run", str(answered), *options]) == 0
    assert len(list(tmp_path.glob("*ba-pembayaran*.docx"))) == 2


def test_the_earlier_payment_is_named_only_to_those_who_see_it(desk, monkeypatch):
    desk = evolve(staff_office(Office(desk.office()), monkeypatch), now=lambda: NOW)
    first = pay(desk, "pertama", {CITED: "F-19", "paket.nama": "Paket Tertutup"})
    other_unit = list(desk.office().profile.perangkat_daerah)
    other_unit.remove("Dinas Kesehatan")
    near = buy(desk, "dekat", {CITED: "F-19"}, issue=False)
    far = buy(desk, "jauh", {CITED: "F-19", "paket.perangkat_daerah": other_unit[0]}, issue=False)
    desk.accounts.separate_duties(WHO)

    def read_doubt(login, package):
        doubts = desk.as_account(login).paper_sets.preview(package, ["kuitansi"]).doubts
        (text,) = [doubt.text for doubt in doubts if doubt.kind == "tagihan-sudah-dibayar"]
        return text

    assert f"{first.nomor} tanggal 13 Oktober 2026 sebesar Rp22.200.000,00 (Paket Tertutup)" in read_doubt("ppk", near)
    assert read_doubt("ppk-lain", far).endswith("Yang terdahulu: pembayaran yang tidak dapat Anda lihat")


def connect(desk):
    return TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})


def fill_purchase(client, changes=()):
    values = FIRST | {"tempelan": "", CITED: "F-19 tanggal 3 Desember 2026"} | row("Tinta", "1 dus", "4.440.000")
    return Screen(client).fill(values | dict(changes))


def fill_receipt_form(client, package):
    """Return the address and the values of the form that issues a receipt, with each question answered."""
    page = html.fromstring(client.get(f"/paket/{package}/naskah/kuitansi").text)
    (form,) = page.xpath("//form[contains(@action, '/terbit')]")
    questions = form.xpath(".//*[contains(@class, 'pertanyaan')]//@name")
    return form.action, dict(form.form_values()) | dict.fromkeys(questions, "Dibayar sebagian")


@pytest.mark.parametrize("route", ["purchase", "paper page", "program"])
def test_the_history_does_not_keep_the_earlier_payment(desk, route):
    client = connect(desk)
    fill_purchase(client, {"paket.nama": "Paket Tertutup"}).issue()
    (first,) = desk.recap.read(2026).pembayaran
    if route == "purchase":
        screen = fill_purchase(client)
        (reason,) = screen.tree.xpath("//*[@id='temuan']//input/@name")
        package = screen.issue({reason: "Dibayar sebagian"})
    else:
        package = buy(desk, "kedua", {CITED: "F-19"}, issue=False)
    if route == "paper page":
        address, sent = fill_receipt_form(client, package)
        client.post(address, data=sent)
    if route == "program":
        address = f"/api/kasus/{package}/naskah/kuitansi/terbit"
        (question,) = client.post(address).json()["kesalahan"]
        client.patch(f"/api/kasus/{package}", json={question["tempat"]: "Dibayar sebagian"})
        client.post(address)

    history = repr(desk.history(package))
    assert len(desk.recap.read(2026).pembayaran) == 2
    assert "Dibayar sebagian" in history
    for kept in (history, repr(desk.package(package).stored.file), repr(desk.events())):
        assert NOTICED not in kept
    assert first.nomor not in history
    assert "Paket Tertutup" not in history


@pytest.mark.parametrize("route", ["purchase", "paper page"])
def test_two_clerks_at_once_do_not_both_pass_unasked(stored_desk, monkeypatch, route):
    client = connect(stored_desk)
    units = ("Dinas Kesehatan", "Dinas Pendidikan")  # their numbers share no lock
    official = {"nama": "Nama PPK", "nip": "000000000000000177", "pangkat": "Penata (III/c)", "jabatan": "Kepala"}
    buyer = official | {"nama": "Nama Pejabat Pengadaan", "nip": "000000000000000188"}
    posts = []
    for unit, name in zip(units, ("Toko Contoh", "TOKO CONTOH"), strict=True):
        values = {"paket.perangkat_daerah": unit, "paket.nama": f"Tinta {unit}", "penyedia[1].nama": name}
        if route == "purchase":
            screen = fill_purchase(client, values)
            blanks = screen.tree.xpath("//main//*[@class='kurang']/@name")
            screen.fill({place: (official if ".ppk." in place else buyer)[place.split(".")[-1]] for place in blanks})
            posts.append(("/belanja", screen.fields | {"aksi": "terbit"}))
        else:
            package = buy(stored_desk, unit, values | {CITED: "F-19", "pejabat.ppk": official}, issue=False)
            posts.append(fill_receipt_form(client, package))
    both, find = Barrier(2), PaymentQueries.find_same_invoice

    def find_and_wait(queries, invoice):
        found = find(queries, invoice)
        with suppress(BrokenBarrierError):  # under the lock the other cannot get here
            both.wait(1)
        return found

    monkeypatch.setattr(PaymentQueries, "find_same_invoice", find_and_wait)
    with ThreadPoolExecutor(2) as pool:
        answers = list(pool.map(lambda post: client.post(post[0], data=post[1]), posts))

    (asked,) = [answer for answer in answers if answer.status_code != 200]
    assert "sudah pernah dibayar" in asked.text
    assert len(stored_desk.recap.read(2026).pembayaran) == 1


def test_the_look_up_does_not_grow_with_the_payments(desk):
    buy(desk, "pertama", {CITED: "F-19"})
    store, day = desk.office().store, date(2026, 10, 13)
    payment = Payment(bruto=22_200_000, penyedia="CV Contoh Mebel", npwp="00.222.333.4-735.000", tagihan="F-19")

    def add_payments(positions):
        """Half are other invoices of this supplier, and half are other suppliers' invoices of this number."""
        with store.writing() as kept:
            original = kept.connection.execute(select(ISSUED).limit(1)).mappings().one()
            for position in positions:
                copy = dict(original) | {"id": position, "pembuatan": position, "isi": b""}
                kept.connection.execute(insert(ISSUED), copy)
                other = evolve(payment, bruto=position, tagihan=f"G-{position}")
                if position % 2:
                    other = evolve(payment, penyedia=f"Toko {position}", npwp="")
                save_invoice(kept.connection, position, other, day)

    def count_steps():
        steps = []
        with store.reading() as kept:
            queries = PaymentQueries(kept.connection, ["kuitansi"], None)
            kept.connection.connection.set_progress_handler(lambda: steps.append(1), 1)
            assert len(queries.list_by_id(queries.find_same_invoice(identify_invoice(payment, day)))) == 1
            kept.connection.connection.set_progress_handler(None, 1)
        return len(steps)

    add_payments(range(100, 150))
    few = count_steps()
    add_payments(range(150, 600))
    assert 0 < count_steps() <= few * 1.1
