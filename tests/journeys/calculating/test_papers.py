"""A calculated value reaches its paper, and an issued paper binds it."""

from functools import partial

import pytest

from pbj_rules import Desk, InputError, Office
from pbj_rules.documents.lint.linting import check_templates
from tests.app.questions import CHANGED, issue_asked
from tests.documents.reading_word import whole_text
from tests.journeys.calculating.offices import (
    BILL,
    FEE_RULES,
    ITEMS,
    LETTER,
    PAGES,
    RECEIPT,
    WHO,
    load_case,
    open_desk,
    read_paper,
    replace_text,
    write_fee_office,
)
from tests.journeys.case_views.hosts import Host, ask_correction, catch_code, list_codes
from tests.support.answering import answer_case, refuse
from tests.support.trials import subset

OWN_NAMES = """
sejak: 2020-01-01
dasar_hukum: Keputusan 1/2020
parameter: [{id: ongkos, judul: Ongkos kirim, tipe: rupiah, nilai: 7000}]
isian_kasus: [{id: peminta.tarif, judul: tarif, tipe: rupiah}]
"""
PRINTED = {
    "fakta.biaya | rupiah": "Rp60.000,00",
    "hasil.tagihan | rupiah": "Rp60.000,00",
    "hasil.paling_lambat | tanggal": "7 Januari 2027",
    "parameter.ongkos | rupiah": "Rp7.000,00",
    "menurut_aturan.tarif | rupiah": "Rp500,00",
    "peminta.tarif | rupiah": "Rp300,00",
    "permintaan.butir[1].uraian": "Rencana kerja",
}
FORMULAS = {
    "kali: [fakta.lembar, menurut_aturan.tarif]": "Rp60.000,00",
    "kali: [fakta.lembar, parameter.tarif]": "Rp60.000,00",
    "kali: [fakta.lembar, peminta.tarif]": "Rp36.000,00",
    "tambah: [hasil.tagihan, parameter.ongkos]": "Rp67.000,00",
}


def require_standing(host, edited, paper):
    """An edited case cannot issue a paper again, and fetches it unchanged."""
    assert [problem.kode for problem in refuse(lambda: host.issue(edited, [paper.id]))] == ["kasus-berubah"]
    (again,) = host.prepare(edited).render([paper.id])
    assert again.content == paper.content
    assert "kasus-berubah" in list_codes(again)


def confirm_correction(host, edited, paper):
    """Return a case that corrects a paper, with the answer to the question about its changed amounts."""
    return answer_case(ask_correction(edited, paper), partial(host.issue, only=[paper.id]))


@pytest.mark.lama
def test_templates_and_formulas_read_the_names_of_own_rules(tmp_path):
    tags = list(PRINTED)
    fields = ["turunan:", "  semua: {jumlah: {dari: permintaan.butir, kolom: lembar}}"]
    for number, formula in enumerate(FORMULAS):
        tags.append(f"rumus{number} | rupiah")
        fields.append(f"  rumus{number}: {{hitung: {{{formula}}}}}")
    text = "".join(f"{{{{ {tag} }}}}#" for tag in [*tags, "semua"])
    files = {"aturan/lain.yaml": OWN_NAMES, "naskah/tagihan.docx": text, "isian/tagihan.yaml": "\n".join(fields)}
    office = Office.open(write_fee_office(tmp_path / "kantor", files))
    printed = read_paper(office, load_case("fee", {"peminta.tarif": 300}), BILL)
    assert printed.split("#")[:-1] == [*PRINTED.values(), *FORMULAS.values(), "128"]
    assert not check_templates(office.templates)


def test_a_decision_over_a_list_names_its_paper_and_renders_it(fee, low_bid):
    for office, name, decided, result, paper, words in (
        (fee, "fee", "pungutan", {"tagihan": 60_000, "paling_lambat": "2027-01-07"}, BILL, "120 lembar, Rp60.000,00"),
        (low_bid, "low-bid", "harga-rendah", {"ambang": 704_000_000}, LETTER, "1 penawaran di bawah Rp704.000.000,00"),
    ):
        case = load_case(name, {"fakta.lunas": None} if office is fee else {})
        decision = office.decide(decided, case)
        assert (decision.hasil, decision.naskah) == (result, (paper,))
        (made,) = office.prepare(case).render(decision)
        assert words in whole_text(made.content)


def test_a_decision_names_the_list_or_cell_that_it_lacks(fee):
    for place in (ITEMS, PAGES):
        with pytest.raises(InputError) as raised:
            fee.decide("pungutan", load_case("fee", {place: None}))
        assert f"`{place}`" in str(raised.value)


@pytest.mark.parametrize(
    ("edit", "amount"),
    [
        ({PAGES: 200}, "Rp110.000,00"),
        ({f"{ITEMS}[3].dikecualikan": False}, "Rp64.000,00"),
        ({f"{ITEMS}[4]": {"uraian": "Notulen", "lembar": 10, "dikecualikan": False}}, "Rp65.000,00"),
        ({ITEMS: [{"uraian": "Laporan keuangan", "lembar": 100, "dikecualikan": False}]}, "Rp50.000,00"),
    ],
)
def test_a_later_paper_keeps_the_issued_amount_until_the_correction(fee, edit, amount):
    host, edited = Host(fee), load_case("fee", edit)
    (bill,) = host.issue(load_case("fee"), [BILL])
    require_standing(host, edited, bill)
    (draft,) = host.prepare(edited).render([RECEIPT])
    assert "Diterima Rp60.000,00, 120 lembar" in whole_text(draft.content)
    assert catch_code(host.issue, edited, [RECEIPT]) == "koreksi-tertunda"
    confirmed = confirm_correction(host, edited, bill)
    for paper in (BILL, RECEIPT):
        (made,) = host.issue(confirmed, [paper])
        assert amount in whole_text(made.content)


@pytest.mark.parametrize(
    ("edit", "words"),
    [
        ({"paket.hps": 890_000_000}, "2 penawaran di bawah Rp712.000.000,00"),
        ({"penyedia[2].penawaran.harga": 600_000_000}, "2 penawaran di bawah Rp704.000.000,00"),
    ],
)
def test_an_issued_letter_stands_when_a_price_or_the_estimate_changes(low_bid, edit, words):
    host, edited = Host(low_bid), load_case("low-bid", edit)
    (letter,) = host.issue(load_case("low-bid"), [LETTER])
    require_standing(host, edited, letter)
    (corrected,) = host.issue(confirm_correction(host, edited, letter), [LETTER])
    assert words in whole_text(corrected.content)


def test_the_desk_asks_to_correct_a_paper_that_prints_only_the_amount(tmp_path):
    files = {"naskah/tagihan.docx": "Nomor {{ nomor }}. {{ hasil.tagihan | rupiah }}."}
    desk = open_desk(write_fee_office(tmp_path / "kantor", files))
    desk.begin(load_case("fee"), WHO)
    desk.issue(1, WHO, BILL)
    issued = desk.download(1, BILL)
    (correction,) = desk.fill(1, WHO, {PAGES: 200}).corrections
    assert correction.value.tempat == PAGES
    assert desk.download(1, BILL) == issued
    assert "Rp60.000,00" in whole_text(desk.download(1, RECEIPT, draft=True))
    assert catch_code(desk.issue, 1, WHO, RECEIPT) == "koreksi-tertunda"
    desk.corrections.begin(1, WHO, BILL, "Salah hitung lembar")
    issue_asked(desk, 1, [BILL], CHANGED)
    desk.issue(1, WHO, RECEIPT)
    for paper in (BILL, RECEIPT):
        assert "Rp110.000,00" in whole_text(desk.download(1, paper))


@pytest.mark.lama
def test_a_stored_package_keeps_its_calculation_until_it_is_moved(tmp_path):
    folder = write_fee_office(tmp_path / "kantor")
    open_desk(folder).begin(load_case("fee"), WHO)
    replace_text(folder / FEE_RULES, "lembar kali tarif", "lembar kali tarif kali 2")
    replace_text(folder / FEE_RULES, "b.lembar", "b.halaman")
    replace_text(folder / FEE_RULES, "{id: lembar, tipe: jumlah}]", "{id: halaman, tipe: jumlah}]")
    added = "koleksi:\n  - {id: permintaan.lampiran, judul: Lampiran, kolom: [{id: berat, tipe: jumlah}]}"
    replace_text(folder / FEE_RULES, "koleksi:", added)
    desk = open_desk(folder)
    desk.fill(1, WHO, {PAGES: 200})
    assert "220 lembar, Rp110.000,00" in whole_text(desk.download(1, BILL, draft=True))
    assert desk.preview_rules(1).dropped[PAGES] == 200
    assert desk.move_rules(1, WHO, "Tarif baru berlaku").result.status == "menunggu"
    desk.fill(1, WHO, {f"{ITEMS}[1].halaman": 30, f"{ITEMS}[2].halaman": 10})
    assert "40 lembar, Rp40.000,00" in whole_text(desk.download(1, BILL, draft=True))


def write_answered_office(folder):
    """Return the fee office with a surcharge that rests on answers alone."""
    write_fee_office(folder)
    answers = """fakta:
  - {id: ongkos, judul: Ongkos sehari, tipe: rupiah}
  - {id: diambil, judul: Tanggal diambil, tipe: tanggal}
  - {id: titipan, judul: Titipan, tipe: rupiah, turunan: {nilai: ongkos kali (hari dari tanggal sampai diambil)}}
"""
    replace_text(folder / FEE_RULES, "fakta:\n", answers)
    replace_text(folder / FEE_RULES, "{tagihan: biaya,", "{tagihan: biaya + titipan,")
    return folder


@pytest.mark.parametrize(
    ("edit", "words", "amount"),
    subset(
        [
            ({"fakta.ongkos": 0}, "kini “0”", "Rp60.000,00"),
            ({"fakta.diambil": "2026-12-21"}, "“20 Desember 2026”, kini “21 Desember 2026”", "Rp63.000,00"),
        ],
        slice(1),
    ),
)
def test_an_issued_paper_binds_the_answers_of_its_calculation(tmp_path, edit, words, amount):
    desk = open_desk(write_answered_office(tmp_path / "kantor"))
    answers = {"fakta.ongkos": 1000, "fakta.diambil": "2026-12-20"}
    desk.begin(load_case("fee", answers), WHO)
    desk.issue(1, WHO, BILL)
    (warning,) = desk.fill(1, WHO, edit).warnings
    assert words in warning
    assert "Rp62.000,00" in whole_text(desk.download(1, RECEIPT, draft=True))
    assert catch_code(desk.issue, 1, WHO, RECEIPT) == "koreksi-tertunda"
    assert not desk.fill(1, WHO, answers).corrections
    desk.fill(1, WHO, edit)
    desk.corrections.begin(1, WHO, BILL, "Salah hitung titipan")
    issue_asked(desk, 1, [BILL], CHANGED)
    desk.issue(1, WHO, RECEIPT)
    for paper in (BILL, RECEIPT):
        assert amount in whole_text(desk.download(1, paper))


def test_a_dated_tariff_is_cited_through_the_fact_that_reads_it(tmp_path):
    change = "sejak: 2026-12-01\nsampai: 2026-12-31\ndasar_hukum: Perwali 5/2026\nparameter: [{id: tarif, nilai: 900}]"
    office = Office.open(write_fee_office(tmp_path / "kantor", {"aturan/perwali.yaml": change}))
    assert office.evaluate(load_case("fee")).keputusan[0].sumber.pasal == "Perwali 5/2026"


def test_an_answer_in_place_of_a_begun_list_is_reported(fee):
    case = load_case("fee", {PAGES: None, "fakta.lembar": 5})
    for answer in (fee.evaluate(case), fee.decide("pungutan", case)):
        assert f"jawaban `lembar` dipakai, bukan daftar `{ITEMS}`" in " ".join(answer.peringatan)
    assert not fee.evaluate(load_case("fee", {ITEMS: None, "fakta.lembar": 50})).peringatan


SURCHARGES = {
    "an entry of another paper": (
        "{id: paket.titipan, judul: Titipan, tipe: rupiah, dari: [isian.tanda-lunas.titipan], bawaan: 0}",
        "paket.titipan",
        {"isian.tanda-lunas.titipan": 2000},
        {"isian.tanda-lunas.titipan": 3000},
    ),
    "several choices": (
        "{id: cara, judul: Cara, tipe: daftar-pilihan, nilai: [pos, kurir]}",
        "(jumlah Rp1.000 untuk setiap b dalam permintaan.butir dengan (cara memuat pos atau b.lembar > 10))",
        {"fakta.cara": ["kurir"]},
        {"fakta.cara": ["kurir", "pos"]},
    ),
}


def write_surcharge_office(folder, source):
    fact, surcharge, _, _ = SURCHARGES[source]
    fields = {"isian/tanda-lunas.yaml": "isian: {titipan: {judul: titipan, tipe: rupiah, wajib: false}}"}
    write_fee_office(folder, fields)
    replace_text(folder / FEE_RULES, "fakta:\n", f"fakta:\n  - {fact}\n")
    replace_text(folder / FEE_RULES, "{tagihan: biaya,", f"{{tagihan: biaya + {surcharge},")
    return folder


def test_a_changed_multiple_choice_is_quoted_by_its_choices(tmp_path):
    _, _, values, edit = SURCHARGES["several choices"]
    desk = Desk.open(write_surcharge_office(tmp_path / "kantor", "several choices"))
    desk.begin(load_case("fee", values), "Staf")
    desk.issue(1, "Staf", BILL)
    (pending,) = desk.fill(1, "Staf", edit).pending
    assert "“kurir”, kini “kurir, pos”" in pending.pesan.lower()


@pytest.mark.parametrize("source", subset(SURCHARGES, slice(1)))
def test_an_issued_amount_binds_every_kind_of_input(tmp_path, source):
    _, _, values, edit = SURCHARGES[source]
    folder = write_surcharge_office(tmp_path / "kantor", source)
    host, edited = Host(Office.open(folder)), load_case("fee", edit)
    (bill,) = host.issue(load_case("fee", values), [BILL])
    assert list_codes(host.issue(load_case("fee", values), [BILL])[0]) == []
    require_standing(host, edited, bill)
    (draft,) = host.prepare(edited).render([RECEIPT])
    assert "Diterima Rp62.000,00" in whole_text(draft.content)
    assert catch_code(host.issue, edited, [RECEIPT]) == "koreksi-tertunda"
    confirmed = confirm_correction(host, edited, bill)
    for paper in (BILL, RECEIPT):
        (made,) = host.issue(confirmed, [paper])
        assert "Rp63.000,00" in whole_text(made.content)


def test_in_a_loop_each_issued_amount_binds_the_answer_of_its_own_visit(tmp_path):
    folder = write_answered_office(tmp_path / "kantor")
    replace_text(folder / FEE_RULES, "lanjut: selesai, status: ditolak", 'lanjut: "1"')
    host = Host(Office.open(folder))
    answers = {"fakta.lunas": [False, True], "fakta.diambil": ["2026-12-20"] * 2, "fakta.ongkos": [1000, 2000]}
    answers[f"isian.{BILL}"] = [{"tanggal": "2026-12-18"}, {"tanggal": "2026-12-21"}]
    bills = host.issue(load_case("fee", answers), [BILL])
    assert ["Rp62.000,00" in whole_text(bill.content) for bill in bills] == [True, False]
    for rates, changed in (([1000, 3000], 2), ([3000, 2000], 1)):
        edited = load_case("fee", answers | {"fakta.ongkos": rates})
        (problem,) = refuse(partial(host.issue, edited, [BILL]))
        assert (problem.kode, problem.path) == ("kasus-berubah", f"isian.{BILL}[{changed}]")
        (draft,) = host.prepare(edited).render([RECEIPT])
        assert "Diterima Rp64.000,00" in whole_text(draft.content)
