"""A warning reaches the signer who can act on it, before the paper is issued, and spares the others."""

import re
import runpy
from datetime import date, timedelta

import pytest
from attrs import evolve

from pbj_rules import Desk, InputError, Office, with_values
from pbj_rules.app.packages.awaiting import list_due_findings
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.office.issuing.doubts import DATE
from pbj_rules.review.approval.reviewing import review_drafts
from tests.app.workflow.money import CLERICAL, contract
from tests.docs.harness import ROOT
from tests.documents.reading_word import parts_of, whole_text
from tests.office.issuing.cases import find_doubts
from tests.support.covering_samples import FILLED, SAMPLES
from tests.support.internals import get_view
from tests.support.trials import subset
from tests.support.yaml_files import load_yaml

EXAMPLE = Office.open()
GUIDE = runpy.run_path(str(ROOT / "docs/contoh/four_decisions.py"))
PERBUP = "perbup-balangan-21-2020"
AWARD_PAPERS = ["bahp", "ba-penetapan-pemenang"]
PLANNING = {"laporan-reviu-spek-rab", "hps", "permohonan-pemilihan", "sk-pokja"}
BIDDING = {"pengumuman-tender", "bapp", "undangan-langsung"}
DELIVERY = {"spmk", "spp", "ba-pemeriksaan-hasil", "bast", "penyerahan-ke-pa"}
COMPLETE = [name for name in FILLED if "lengkap" in name or "diketik" in name]


def move_years(value, years):
    """Move every date by whole weeks, so that it keeps its weekday."""
    if isinstance(value, dict):
        moved = {key: part if key == "regulasi" else move_years(part, years) for key, part in value.items()}
        return moved | ({"tahun_anggaran": value["tahun_anggaran"] + years} if "tahun_anggaran" in value else {})
    if isinstance(value, list):
        return [move_years(part, years) for part in value]
    if isinstance(value, date):
        return value + timedelta(weeks=round(years * 365.25 / 7))
    if isinstance(value, str):
        return re.sub(r"\b202[0-6]\b", lambda year: str(int(year[0]) + years), value)
    return value


def load(name, changes=None, year=None):
    case = load_yaml(SAMPLES[name].read_bytes())
    if year:
        case = move_years(case, year - case["tanggal"].year)
    return with_values(case, changes or {})


def list_loud(paper):
    """Return the warnings above `info`, but for those about today's date and the example's own values."""
    quiet = ("tanggal", "nilai-contoh")
    return [warning for warning in paper.peringatan if warning.tingkat != "info" and warning.kode not in quiet]


def list_carriers(prepared, check):
    return {paper.id for paper in prepared.render() if check in [warning.pemeriksaan for warning in list_loud(paper)]}


def read_comments(review):
    return parts_of(review.draft.content)["word/comments.xml"].decode()


def list_findings(prepared):
    return {(finding.id, finding.tingkat) for finding in prepared.result.pemeriksaan}


def load_untaxed():
    case = load("spk-lengkap-konstruksi-diulang")
    for firm in case["penyedia"]:
        for key in [key for key in firm if key == "skala" or "sertifi" in key]:
            del firm[key]
    return case


def load_twins():
    director = {"nama": "Budi Lestari", "jabatan": "Direktur"}
    return load("pemenang-oleh-pokja", {f"penyedia[{number}].wakil": director for number in (1, 2)})


# By check: a case that fails it, the papers that must tell it, and those that must not.
HOMES = {
    "dua-penawar-satu-wakil": (load_twins, {"ba-evaluasi", *AWARD_PAPERS}, BIDDING),
    "pajak-belum-dapat-dihitung": (load_untaxed, {"ba-pembayaran"}, PLANNING | BIDDING | {"ba-evaluasi"}),
    "tabel-pajak-belum-ditinjau": (
        lambda: load("spk-lengkap-barang", year=2027),
        {"ba-pembayaran"},
        DELIVERY | {"spk"},
    ),
    "katalog-belum-ditimbang": (
        lambda: load("pengadaan-lengkap-jalan", year=2027),
        {"penetapan-metode"},
        PLANNING | BIDDING | DELIVERY | {"ba-evaluasi", "bahp", "sppbj", "ba-pembayaran"},
    ),
    "pemenang-tanpa-pembuktian": (
        lambda: load("pengadaan-lengkap-jalan", year=2027),
        {"ba-penetapan-pemenang"},
        PLANNING | BIDDING | DELIVERY,
    ),
    "jaminan-pelaksanaan-lebih": (
        lambda: load("pengadaan-lengkap-barang", {"isian.sppbj.jaminan_nilai": 400_000_000}),
        {"sppbj"},
        PLANNING | BIDDING,
    ),
    "naskah-bertanggal-hari-libur": (
        lambda: load("tender-cepat-lengkap", {"isian.sk-pokja.tanggal": date(2026, 10, 11)}),
        {"sk-pokja"},
        {"ba-pembukaan-penawaran", *AWARD_PAPERS},
    ),
    "pembayaran-tanpa-denda": (
        lambda: load("spk-lengkap-barang", {"isian.kontrak.masa_hari": 10}),
        {"ba-pembayaran"},
        PLANNING,
    ),
}


@pytest.mark.parametrize("check", HOMES)
def test_a_finding_is_at_home_on_drafts_forms_and_review_drafts(check):
    make_case, told, spared = HOMES[check]
    prepared = EXAMPLE.prepare(make_case())
    messages = [finding.pesan for finding in prepared.result.pemeriksaan if finding.id == check]
    carriers = list_carriers(prepared, check)
    assert told <= carriers
    assert not spared & carriers

    view = get_view(prepared)
    made = {paper.id for paper in view.productions}
    for paper in (min(told), min(spared & made)):
        assert any(finding.id == check for finding in prepared.form(paper).findings) == (paper in told)
        (review, *_) = review_drafts(evolve(view.papers, result=prepared.result), view.regulation, [paper])
        assert any(message in read_comments(review) for message in messages) == (paper in told)


def test_a_skipped_check_of_the_bidders_reaches_the_papers_that_choose_a_firm():
    unnamed = load("pengadaan-lengkap-barang", {"penyedia[2].wakil": None})
    carriers = list_carriers(EXAMPLE.prepare(unnamed), "dua-penawar-satu-wakil")
    assert {"ba-evaluasi", "ba-penetapan-pemenang", "sppbj"} <= carriers
    assert not carriers & (PLANNING | BIDDING | DELIVERY)

    unlisted = load("spk-lengkap-barang", {"daftar_hitam": None})
    assert "sppbj" in list_carriers(EXAMPLE.prepare(unlisted), "pemenang-dalam-daftar-hitam")


@pytest.mark.parametrize("is_award_dated", [True, False])
def test_a_sanction_after_the_evaluation_warns_the_paper_that_proposes_the_firm(is_award_dated):
    case = load_yaml((ROOT / "samples/mulai/pemenang-oleh-pa.yaml").read_text("utf-8"))
    firm = case["penyedia"][0]
    period = {"mulai": "2020-06-23", "selesai": "2021-06-22"}
    case["daftar_hitam"] = [{"nama": firm["nama"], "npwp": firm["npwp"], **period}]
    if not is_award_dated:
        for paper in ("ba-penetapan-pemenang", "pengumuman-pemenang", "laporan-hasil-pemilihan"):
            del case["isian"][paper]
    prepared = EXAMPLE.prepare(case)
    (minutes,) = prepared.render(["bahp"])
    told = [(warning.pemeriksaan, warning.tingkat) for warning in minutes.peringatan]
    assert ("pemenang-dalam-daftar-hitam", "periksa") in told
    assert not list_carriers(prepared, "pemenang-dalam-daftar-hitam") & (PLANNING | BIDDING)


def test_a_sanction_spares_the_papers_that_were_dated_before_it():
    case = load("pengadaan-lengkap-barang")
    firm = next(firm for firm in case["penyedia"] if firm["penawaran"].get("peringkat") == 1)
    period = {"mulai": case["isian"]["kontrak"]["tanggal"], "selesai": date(2021, 9, 1)}
    case["daftar_hitam"] = [{"nama": firm["nama"], "npwp": firm["npwp"], **period}]
    carriers = list_carriers(EXAMPLE.prepare(case), "pemenang-dalam-daftar-hitam")
    assert "kontrak" in carriers
    assert not carriers & {"ba-evaluasi", "bahp", "ba-penetapan-pemenang", "pengumuman-pemenang"}


def test_an_error_still_holds_back_every_paper_that_prints_it():
    prepared = EXAMPLE.prepare(load("tender-cepat-lengkap", {"paket.pagu": 250_000_000}))
    for paper in prepared.render(["hps", "bahp"]):
        assert ("hps-melebihi-pagu", "salah") in [
            (warning.pemeriksaan, warning.tingkat) for warning in paper.peringatan
        ]
    with pytest.raises(InputError, match="melebihi pagu"):
        prepared.render(final=True)


@pytest.mark.parametrize("name", subset(COMPLETE, slice(0, None, 8)))
def test_every_finding_is_shown_on_a_paper(name):
    prepared = EXAMPLE.prepare(load(name, year=2027))
    shown = {warning.pemeriksaan for paper in prepared.render() for warning in paper.peringatan}
    assert {finding.id for finding in prepared.result.pemeriksaan} <= shown


@pytest.mark.parametrize("paper", ["hps", "ba-pemeriksaan-hasil"])
def test_a_blank_is_told_once(paper):
    (draft,) = EXAMPLE.prepare(load("spk-lengkap-barang", {f"isian.{paper}": None})).render([paper])
    (blanks,) = [set(warning.tempat) for warning in list_loud(draft) if warning.kode == "kosong"]
    repeated = [warning for warning in list_loud(draft) if warning.kode == "tak-terperiksa"]
    assert [warning for warning in repeated if set(warning.tempat) <= blanks] == []


def list_told(papers):
    told = [(paper.id, warning) for paper in papers for warning in list_loud(paper)]
    return {(paper, told.kode, told.pemeriksaan, told.tingkat) for paper, told in told if "nomor" not in told.kode}


def check_issuing_adds_nothing(office, case, only=None):
    """Return whether the papers were issued. A refusal must have been foretold."""
    before = office.prepare(case)
    found, foretold = list_findings(before), list_told(before.render(only))
    try:
        issued = list_told(before.render(only, final=True))
    except InputError:
        assert any(level == "salah" for *_, level in foretold)
        return False
    after = office.prepare(case)
    assert list_findings(after) <= found
    assert issued | list_told(after.render(only, final=True)) <= foretold
    return True


@pytest.mark.parametrize("law", [PERBUP, "berlaku"])
@pytest.mark.parametrize(
    ("kind", "method", "is_lawful"),
    [
        ("konstruksi", "Tender", True),
        ("konsultansi", "Seleksi", False),  # the price of a bid that failed was opened
        ("barang", "Tender, Satu File, Sistem Nilai", False),
        ("konstruksi", "Tender, Dua File, Harga Terendah", False),
    ],
)
def test_issuing_an_award_adds_no_finding(tmp_path, law, kind, method, is_lawful):
    changes = {"paket.jenis": kind, "paket.metode": method.split(",")[0].lower(), "paket.metode_pemilihan": method}
    changes |= {"regulasi": law} | ({} if law == PERBUP else {"fakta.sebab_gagal": "tidak-ada"})
    office = GUIDE["create_office"](tmp_path / "kantor")
    assert check_issuing_adds_nothing(office, with_values(GUIDE["AWARD"], changes), AWARD_PAPERS) == is_lawful


@pytest.mark.parametrize("name", subset(COMPLETE, slice(1, None, 8)))
def test_issuing_a_sample_adds_no_finding(tmp_path, name):
    write_office(tmp_path)
    assert check_issuing_adds_nothing(Office.open(tmp_path), load(name))


@pytest.mark.parametrize("name", subset([*COMPLETE, "pemenang-oleh-pokja", "kuorum-gagal"], slice(-1, None, -5)))
def test_typing_the_proposals_changes_nothing(name):
    def read_words(prepared):
        return [whole_text(paper.content).replace(paper.kode, "").casefold().split() for paper in prepared.render()]

    case = load(name)
    before = EXAMPLE.prepare(case)
    proposals = {}
    for paper in get_view(before).productions:
        proposals |= {} if paper.is_on_request else before.form(paper.key.name).proposals
    after = EXAMPLE.prepare(with_values(case, proposals))
    assert read_words(after) == read_words(before)
    assert list_findings(after) == list_findings(before)


def test_an_amount_that_rests_on_an_open_question_is_not_offered_for_typing():
    case = with_values(
        load_yaml((ROOT / "samples/pengadaan-langsung/spk-lengkap-barang.yaml").read_text("utf-8")),
        {"penyedia[1].pkp": None},
    )
    office = Office.open()
    typed = with_values(case, office.prepare(case).form("spk").proposals)
    assert "penyedia[1].pkp" in office.prepare(typed).form("ba-pembayaran").unchosen


def test_an_unfined_payment_is_refused_although_the_day_of_its_contract_is_only_proposed():
    late = {"isian.ba-pemeriksaan-hasil.permohonan_tanggal": "2026-12-07", "isian.bast.tanggal": "2026-12-08"}
    case = with_values(
        load_yaml((ROOT / "samples/pengadaan-langsung/spk-lengkap-barang.yaml").read_text("utf-8")), late
    )
    levels = {finding.id: finding.tingkat for finding in Office.open().prepare(case).result.pemeriksaan}
    assert levels["pembayaran-tanpa-denda"] == "salah"


def test_an_assumption_is_listed_apart_from_the_proposals():
    form = EXAMPLE.prepare(load("pemenang-oleh-pokja")).form("bahp")
    place = next(place for place in form.assumptions if place.endswith(".harga_negosiasi"))
    assert place not in form.proposals
    assert form.assumptions[place] == form.unstated[place] == "tidak ada negosiasi"


def test_a_value_is_typed_in_one_place_although_the_file_shares_its_table():
    rows = [{"nomor": "1"}]
    changed = with_values({"a": [{"isi": rows}, {"isi": rows}]}, {"a[2].isi[1].nomor": "2"})
    assert [paper["isi"][0]["nomor"] for paper in changed["a"]] == ["1", "2"]


@pytest.mark.parametrize(
    ("answer", "words", "is_doubted"),
    [
        (None, "", True),
        ("tidak tersedia", "tidak tersedia dalam katalog elektronik", False),
        ("tersedia tetapi dikecualikan", "dikecualikan dari E-purchasing", False),
        ("tersedia", "paket ini tersedia dalam katalog elektronik.", True),
    ],
)
def test_the_catalogue_is_asked_and_its_answer_printed(answer, words, is_doubted):
    wording = {"isian.penetapan-metode.pertimbangan": [{"uraian": "sudah dicari dalam katalog"}]}
    prepared = EXAMPLE.prepare(
        load("pengadaan-lengkap-jalan", {"isian.penetapan-metode.katalog": answer} | wording, 2027)
    )
    (paper,) = prepared.render(["penetapan-metode"])
    text = whole_text(paper.content)
    assert words in text
    assert ("katalog elektronik" in text) == bool(answer)
    told = [warning for warning in list_loud(paper) if "katalog" in warning.pesan]
    assert [warning.pemeriksaan for warning in told if warning.pemeriksaan] == ["katalog-belum-ditimbang"] * is_doubted
    assert [warning.kode for warning in told if not warning.pemeriksaan] == ["belum-dipilih"] * (answer is None)
    assert ("isian.penetapan-metode.katalog" in prepared.form("penetapan-metode").unchosen) == (answer is None)


def test_the_answer_that_national_law_asked_for_is_printed():
    prepared = EXAMPLE.prepare(load("tender-jadwal-spse"))
    (paper,) = prepared.render(["penetapan-metode"])
    assert "tidak tersedia dalam katalog elektronik" in whole_text(paper.content)
    assert not prepared.form("penetapan-metode").unchosen


def test_the_page_of_a_package_waits_until_its_form_has_asked(tmp_path):
    write_office(tmp_path)
    desk = Desk.open(tmp_path)
    package = desk.begin(load("pengadaan-lengkap-jalan", year=2027), "Staf")
    assert "katalog-belum-ditimbang" in [finding.id for finding in package.result.pemeriksaan]
    assert "katalog-belum-ditimbang" not in [finding.id for finding in list_due_findings(package)]
    package = desk.fill(package.id, "Staf", {"isian.penetapan-metode.katalog": "tersedia"})
    assert [finding.id for finding in list_due_findings(package)].count("katalog-belum-ditimbang") == 1


GRANTED = {
    **CLERICAL["adendum-kontrak"],
    "tanggal": "2026-12-18",
    "sebab": "pemberian kesempatan",
    "selesai_baru": "2027-02-05",
}


@pytest.mark.parametrize(
    ("kind", "paper", "day", "addendum", "is_doubted"),
    [
        ("konstruksi", "ba-pembayaran", "2027-06-21", None, False),  # the retention, after 180 days of maintenance
        ("konstruksi", "bast-akhir", "2027-06-21", None, False),
        ("konstruksi", "bast-akhir", "2028-06-21", None, True),
        ("konstruksi", "sppbj", "2027-10-01", None, True),
        ("konstruksi", "spk", "2027-10-05", None, True),
        ("barang", "bast", "2027-01-18", GRANTED, False),
        ("barang", "bast", "2028-01-18", GRANTED, True),
        ("barang", "bast", "2027-01-18", None, True),
    ],
)
def test_a_paper_of_the_next_year_is_doubted_only_beyond_its_contract(kind, paper, day, addendum, is_doubted):
    changes = {f"isian.{paper}.tanggal": day, "fakta.hasil_sesuai": True, "isian.adendum-kontrak": addendum}
    case = contract("Gedung", 177_600_000, changes, kind=kind, start="2026-10-05", end="2026-12-20")
    doubts = find_doubts(DATE, case, paper, today=date(2029, 1, 1))
    assert any("di luar Tahun Anggaran 2026" in doubt.text for doubt in doubts) == is_doubted


def test_the_example_office_proposes_no_text_of_one_package():
    case = load("tender-yang-diketik", {"isian.pengumuman-tender.syarat_peserta": None, "isian.bapp": None})
    for paper in EXAMPLE.prepare(case).render(["pengumuman-tender", "bapp"]):
        assert "kendaraan" not in whole_text(paper.content)


def test_a_brief_run_sums_the_proposals_up(tmp_path, capsys):
    assert main(["run", str(SAMPLES["spk-lengkap-barang"]), "--final", "--ringkas", "--out", str(tmp_path)]) == 0
    (line,) = [line for line in capsys.readouterr().err.splitlines() if "usulan" in line]
    assert re.match(r"Catatan: \d+ nilai usulan dalam \d+ naskah", line)
