"""A gap between two holders of a post is asked on the page, and told to programs and the administrator."""

from datetime import date

import pytest
from lxml import html

from pbj_rules import InputError, Office
from pbj_rules.app.admin.upkeep import list_upkeep
from pbj_rules.cli.init import write_office
from pbj_rules.office.model import get_parts
from tests.app.packages_in_work import load_unnumbered
from tests.app.web.days.diary import Diary
from tests.app.web.forms import open_form
from tests.app.web.workflow.purchases import FIRST, PAPERS, Screen
from tests.journeys.customised_office.office import read_profile, write_profile
from tests.journeys.letter_book.office import (
    FILLED_SAMPLES,
    UNIT,
    WHO,
    list_codes,
    load_case,
    make_purchase,
    open_client,
    open_desk,
    read_text,
)
from tests.support.answering import refuse

CODE = "jabatan-kosong"
VACANT = "Tidak ada Bendahara Pengeluaran yang menjabat pada 4 Februari 2027"
SUCCESSOR = {"nama": "Bendahara Baru", "nip": "198601012010011003"}


@pytest.fixture
def in_february():
    """Today is the day of ``after-stand-in``, so no paper lies in the future."""
    with Diary(date(2027, 2, 4)).run_clock():
        yield


def edit_posts(folder, **posts):
    profile = read_profile(folder)
    profile["perangkat_daerah"][0]["pejabat"] |= posts
    write_profile(folder, profile)
    return Office.open(folder)


def get_post(folder, role):
    return read_profile(folder)["perangkat_daerah"][0]["pejabat"][role]


@pytest.mark.usefixtures("in_february")
def test_a_program_is_refused_and_the_predecessor_stays_away(folder):
    office, case = Office.open(folder), load_case("after-stand-in")
    (problem,) = refuse(lambda: office.render(case, final=True))
    assert (problem.kode, problem.path) == (CODE, "pejabat.bendahara")
    assert VACANT in problem.message
    *others, receipt = office.render(case)
    (warning,) = [warning for warning in receipt.peringatan if warning.kode == CODE]
    assert (warning.tingkat, warning.tempat) == ("salah", ("pejabat.bendahara",))
    assert VACANT in warning.pesan
    assert "Bendahara Lama" not in read_text(receipt)
    assert all(CODE not in list_codes(paper) for paper in others)


@pytest.mark.parametrize(("signers", "is_told"), [("PPK, PPTK, dan bendahara", True), ("PPK dan bendahara", False)])
def test_a_pptk_is_missed_only_where_one_signs(folder, signers, is_told):
    office = edit_posts(folder, pptk=get_post(folder, "pptk") | {"selesai": "2026-11-30"})
    case = make_purchase("a")
    case["isian"]["belanja"]["penanda_tangan"] = signers
    assert (CODE in list_codes(office.render(case)[-1])) == is_told
    if is_told:
        assert [problem.kode for problem in refuse(lambda: office.render(case, final=True))] == [CODE]
    else:
        assert office.render(case, final=True)[-1].nomor


@pytest.mark.usefixtures("in_february")
def test_a_post_that_the_office_never_named_is_written_by_hand(folder):
    profile = read_profile(folder)
    del profile["perangkat_daerah"][0]["pejabat"]["bendahara"]
    write_profile(folder, profile)
    receipt = Office.open(folder).render(load_case("after-stand-in"), final=True)[-1]
    assert CODE not in list_codes(receipt)
    assert "Bendahara Pengeluaran," in read_text(receipt)


@pytest.mark.usefixtures("in_february")
def test_a_stand_in_signs_with_their_own_title(folder):
    office = edit_posts(folder, pptk=get_post(folder, "pptk") | {"jabatan": "Plt. Kepala Seksi Sarana"})
    receipt = office.render(make_purchase("a", "2027-01-20"), final=True)[-1]
    assert "Plh. Bendahara Pengeluaran,\n" in read_text(receipt)
    assert "Plt. Kepala Seksi Sarana selaku Pejabat Pelaksana Teknis Kegiatan," in read_text(receipt)
    assert CODE not in list_codes(receipt)


@pytest.mark.parametrize(
    ("title", "listed"),
    [("Plh. PPK", "Plh. PPK"), ("Kepala Bidang", "Pejabat Pembuat Komitmen"), (None, "Pejabat Pembuat Komitmen")],
)
def test_an_attendance_list_keeps_a_title_that_names_the_capacity(folder, title, listed):
    case = make_purchase("a")
    case["pejabat"] = {"ppk": SUCCESSOR | {"jabatan": title}}
    case["isian"]["daftar-hadir"] = {"acara": "Rapat"}
    (attendance,) = Office.open(folder).render(case, only=["daftar-hadir"])
    assert f"\n{SUCCESSOR['nama']}\n{listed}\n" in read_text(attendance)


@pytest.mark.lama
def test_every_paper_prints_the_title_of_each_official_who_signs_it(same_path):
    write_office(same_path / "kantor")
    office, seen = Office.open(same_path / "kantor"), set()
    roles = [role for role in office.templates.fields.roles if role != "pokja"]
    people = {
        role: {"nama": f"Orang {role}.", "nip": f"1980010120050110{at:02}", "jabatan": f"Plh. Jabatan {role}."}
        for at, role in enumerate(roles, 1)
    }
    untitled = set()
    for sample in FILLED_SAMPLES:
        case = load_unnumbered(sample)
        case["pejabat"] = (case.get("pejabat") or {}) | people
        for draft in office.render(case):
            lines = read_text(draft).casefold()
            for role, person in people.items():
                if f"\n{person['nama']}\n".casefold() in lines:
                    seen.add(role)
                    if person["jabatan"].casefold() not in lines:
                        untitled.add((draft.id, role))
    assert {"bendahara", "pptk", "ppk", "pa"} <= seen
    assert untitled == set()


@pytest.mark.parametrize("mended_in", ["package", "profile"])
def test_the_page_asks_who_signs(folder, mended_in):
    desk = open_desk(folder, "2027-02-04")
    client = open_client(desk)
    desk.begin(load_case("after-stand-in"), WHO)
    desk.paper_sets.issue(1, WHO, PAPERS[:2])
    for screen in (open_form(client, "kuitansi").page, html.fromstring(client.get("/paket/1/naskah/kuitansi").text)):
        assert VACANT in screen.text_content()
        link = screen.xpath("//a[.='Isi pejabatnya']/@href")[0]
        assert client.get(link).url.query == b"peran=bendahara"
    open_form(client, "kuitansi").send()
    assert len(desk.package(1).left) == 2
    if mended_in == "package":
        form = {"peran": "bendahara", "mulai": "30/1/2027", "kolom": list(SUCCESSOR), "nilai": list(SUCCESSOR.values())}
        assert client.post("/paket/1/pejabat", data=form).status_code == 200
    else:
        edit_posts(folder, bendahara=[*get_post(folder, "bendahara"), SUCCESSOR | {"mulai": "2027-01-30"}])
    receipt = desk.issue(1, WHO, "kuitansi")
    assert CODE not in list_codes(receipt)
    assert "Bendahara Pengeluaran,\n" in read_text(receipt)
    assert SUCCESSOR["nama"] in read_text(receipt)


def test_the_purchase_screen_asks_who_signs(folder):
    desk = open_desk(folder, "2027-02-04")
    screen = Screen(open_client(desk)).fill(FIRST | {"paket.perangkat_daerah": UNIT, "paket.sumber_dana": "APBD"})
    assert VACANT in screen.text
    assert screen.send("terbit").answer.status_code == 422
    screen.fill({f"pejabat.bendahara[3].{name}": text for name, text in SUCCESSOR.items()})
    assert VACANT not in screen.text
    number = screen.issue()
    assert SUCCESSOR["nama"] in read_text(desk.issue(number, WHO, "kuitansi"))


def test_a_post_that_every_receipt_needs_is_still_a_blank(folder):
    office = edit_posts(folder, ppk=get_post(folder, "ppk")[0] | {"selesai": "2026-11-30"})
    with pytest.raises(InputError, match="tidak ada PPK yang menjabat"):
        office.render(make_purchase("a"), final=True)
    desk = open_desk(folder, "2026-12-01")
    desk.begin(make_purchase("a"), WHO)
    text = open_form(open_client(desk)).text
    assert "Tidak ada PPK yang menjabat pada 1 Desember 2026" in text
    assert "Ppk" not in text


def fill_purchase(folder, received):
    """The PPK leaves on 30 November, between the order and the day of ``received``."""
    edit_posts(folder, ppk=get_post(folder, "ppk")[0] | {"selesai": "2026-11-30"})
    desk = open_desk(folder, "2026-12-01")
    days = {"tanggal": "26/11/2026", "isian.bast-pembelian.tanggal": "27/11/2026", "isian.kuitansi.tanggal": received}
    typed = FIRST | days | {"paket.perangkat_daerah": UNIT, "paket.sumber_dana": "APBD"}
    return desk, Screen(open_client(desk)).fill(typed)


def test_who_signs_in_a_gap_does_not_sign_for_the_holder_before_it(folder):
    desk, screen = fill_purchase(folder, "1/12/2026")
    assert "Tidak ada PPK yang menjabat pada 1 Desember 2026" in screen.text
    screen.fill({f"pejabat.ppk[2].{name}": text for name, text in (SUCCESSOR | {"jabatan": "Plt. PPK"}).items()})
    screen.fill({"pejabat.ppk[2].pangkat": "Penata (III/c)"})
    number = screen.issue()
    handover, receipt = (read_text(desk.issue(number, WHO, paper)) for paper in PAPERS[1:])
    assert ("Ppk Lama Dik" in handover, SUCCESSOR["nama"] in handover) == (True, False)
    assert ("Ppk Lama Dik" in receipt, SUCCESSOR["nama"] in receipt) == (False, True)


def test_a_purchase_without_its_signer_can_be_kept_as_a_draft(folder):
    desk, screen = fill_purchase(folder, "1/12/2026")
    screen.send("konsep")
    assert not desk.package(1).left


def test_a_stand_in_is_not_stored_once_the_dates_leave_the_gap(folder):
    desk, screen = fill_purchase(folder, "1/12/2026")
    screen.fill({"pejabat.ppk[2].nama": SUCCESSOR["nama"]})
    number = screen.fill({"isian.kuitansi.tanggal": "30/11/2026"}).issue()
    assert SUCCESSOR["nama"] not in str(desk.package(number).stored.file)


def test_two_holders_at_once_stop_a_purchase_but_not_its_draft(folder):
    first, second = get_post(folder, "ppk")
    edit_posts(folder, ppk=[first | {"selesai": "2027-01-08"}, second])
    desk = open_desk(folder, "2027-01-05")
    screen = Screen(open_client(desk)).fill(FIRST | {"paket.perangkat_daerah": UNIT, "paket.sumber_dana": "APBD"})
    assert "tumpang tindih" in screen.text
    assert screen.send("terbit").answer.status_code == 422
    screen.send("konsep")
    assert not desk.package(1).left


@pytest.mark.parametrize(
    ("today", "back", "told"),
    [
        ("2026-12-01", None, None),
        ("2027-01-12", None, "30 Januari 2027"),
        ("2027-02-04", None, "4 Februari 2027"),
        ("2028-03-01", None, None),
        ("2026-12-01", "2027-02-08", "30 Januari 2027"),
        ("2027-02-08", "2027-02-08", None),
        ("2027-01-12", "2027-01-30", None),
    ],
)
def test_the_administrator_is_told_while_it_can_be_mended(folder, today, back, told):
    returned = [SUCCESSOR | {"mulai": back}] if back else []
    office = edit_posts(folder, bendahara=[*get_post(folder, "bendahara"), *returned])
    texts = [
        due.text for due in list_upkeep(get_parts(office), date.fromisoformat(today)) if due.title == "jabatan kosong"
    ]
    expected = [f"Tidak ada Bendahara Pengeluaran di {UNIT} yang menjabat pada {told}"] if told else []
    assert [text.partition(". ")[0] for text in texts] == expected
    page = open_client(open_desk(folder, today)).get("/kantor").text
    assert all(text in page for text in expected)
