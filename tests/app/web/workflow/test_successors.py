"""A package that types an official's rank, in an office whose officials change."""

from datetime import UTC, datetime

import pytest
from attrs import evolve
from lxml import html

from pbj_rules import Desk
from tests.app.packages_in_work import WHO, list_pending, read_words
from tests.app.records.paper_review.steps import list_warnings
from tests.app.web.application import KEY
from tests.app.web.forms import open_form, save
from tests.app.web.workflow.purchases import FIRST, PAPERS, Screen
from tests.office.issuing.cases import purchase
from tests.support.answering import plan_answers, refuse
from tests.support.staff import UNIT
from tests.support.trials import subset

CODE = "pejabat-berganti"
RANK, LOW_RANK = "Penata (III/c)", "Pengatur (II/c)"
ANI = {"nama": "Ani Awal", "nip": "198001012005012001", "jabatan": "Pejabat Contoh"}
BUDI = ANI | {"nama": "Budi Tengah", "nip": "198101012005011002", "mulai": "2026-10-13"}
CITRA = ANI | {"nama": "Citra Akhir", "nip": "198201012005012003", "pangkat": LOW_RANK, "mulai": "2026-12-15"}
FIRST_VISIT = ["hasil-daftar-hitam", "checklist-penyedia"]
SECOND_VISIT = [f"{paper}.2" for paper in FIRST_VISIT]


@pytest.fixture
def desk(own_folder):
    return evolve(Desk.open(own_folder), now=lambda: datetime(2026, 12, 29, 3, tzinfo=UTC))


def appoint_ppk(desk, *holders):
    def change(profile):
        unit = next(unit for unit in profile["perangkat_daerah"] if unit["nama"] == UNIT)
        unit["pejabat"]["ppk"] = list(holders)

    desk.settings.edit(change)


def appoint_verifier(desk, holders):
    desk.settings.edit(lambda profile: profile["pejabat"].update(verifikator_lpse=holders))


def hand_over(client, role, person):
    page = html.fromstring(client.get(f"/paket/1/pejabat?peran={role}").text)
    (form,) = page.xpath("//form[h2='Pengganti']")
    columns = form.xpath(".//*[@name='kolom']/@value")
    values = [person.get(column, "") for column in columns]
    answer = client.post(form.action, data={"peran": role, "mulai": person["mulai"], "kolom": columns, "nilai": values})
    assert answer.status_code == 200


def list_ticks(screen):
    assert screen.has("periksa"), screen.text
    return [control for control in screen.list_questions() if CODE in control.name]


@pytest.fixture
def copied_terms(desk, program):
    """The package has a copy of the terms of Ani and Budi, and only the profile knows Citra."""
    appoint_ppk(desk, ANI, BUDI | {"pangkat": RANK})
    desk.begin(purchase(), WHO)
    save(open_form(program), {"pejabat.ppk[1].pangkat": RANK})
    assert len(desk.package(1).stored.file["pejabat"]["ppk"]) == 2
    appoint_ppk(desk, ANI, BUDI | {"pangkat": RANK}, CITRA)


@pytest.mark.usefixtures("copied_terms")
def test_papers_within_the_copied_terms_draw_no_warning(desk):
    issued = desk.paper_sets.issue(1, WHO, PAPERS)
    assert [list_warnings(paper, CODE) for paper in issued] == [[], [], []]
    assert ANI["nama"] in read_words(desk, 1, "bast-pembelian")
    assert BUDI["nama"] in read_words(desk, 1, "kuitansi")


@pytest.mark.usefixtures("copied_terms")
def test_only_papers_that_name_the_former_ppk_ask_a_program(desk):
    dates = {f"isian.{paper}.tanggal": "2026-12-21" for paper in PAPERS}
    desk.fill(1, WHO, dates | {"isian.nota-pesanan.batas_penyerahan": "2026-12-22"})
    (question,) = refuse(lambda: desk.paper_sets.issue(1, WHO, PAPERS))
    assert question.path.startswith(f"alasan.{CODE}-k")
    desk.fill(1, WHO, plan_answers([question]))
    order, handover, _ = desk.paper_sets.issue(1, WHO, PAPERS)
    (warning,) = list_warnings(handover, CODE)
    assert BUDI["nama"] in warning
    assert BUDI["nama"] not in read_words(desk, 1, "nota-pesanan")
    assert list_warnings(order, CODE) == []


@pytest.mark.usefixtures("copied_terms")
def test_the_officials_page_replaces_the_former_ppk(desk, program):
    desk.fill(1, WHO, {"isian.kuitansi.tanggal": "2026-12-21"})
    desk.paper_sets.issue(1, WHO, PAPERS[:2])
    checked = open_form(program, "kuitansi").check()
    assert "ganti di halaman pejabat paket" in checked.text
    assert list_ticks(checked)
    assert not checked.send(tick=False).has("terbit")
    hand_over(program, "ppk", CITRA)
    checked = open_form(program, "kuitansi").check()
    assert not list_ticks(checked)
    assert checked.send().has("terbit")
    assert CITRA["nama"] in read_words(desk, 1, "kuitansi")
    assert list_pending(desk, 1) == []


@pytest.fixture
def second_visit(desk):
    """Ani signed the first visit with a typed rank. Citra is in office at the second, and on the package's date."""
    appoint_verifier(desk, ANI)
    supplier = {"nama": "CV Maju", "npwp": "02.345.678.3-733.000", "nib": "1234567890123", "alamat": "Jalan Maju 3"}
    shown = {"ada": True, "sesuai_asli": True}
    documents = dict.fromkeys(("ktp", "npwp", "tdp_nib", "izin_usaha", "akta"), shown)
    search = {"jam": "09.30", "sumber": "Inaproc", "tangkapan_layar": "cek.png"}
    case = {
        "kasus": "daftar",
        "sop": "registrasi-penyedia",
        "regulasi": "berlaku",
        "tanggal": "2026-12-29",
        "pejabat": {"verifikator_lpse": {"pangkat": RANK}},
        "penyedia": [supplier | {"wakil": {"nama": "Umar", "jabatan": "Direktur"}}],
        "fakta": {"masuk_daftar_hitam": [False, False], "berkas_sesuai": [False, True], "terdaftar_lpse_lain": False},
        "isian": {
            "checklist-penyedia": [documents | {"tanggal": "2026-12-07", "akta": shown | {"ada": False}}, documents],
            "hasil-daftar-hitam": [search | {"tanggal": "2026-12-07"}, search | {"tanggal": "2026-12-21"}],
        },
    }
    desk.begin(case, WHO)
    desk.paper_sets.issue(1, WHO, FIRST_VISIT)
    appoint_verifier(desk, [ANI, CITRA])


@pytest.mark.usefixtures("second_visit")
def test_an_inherited_rank_is_asked_about_and_leaves_the_earlier_papers_alone(desk):
    (question,) = refuse(lambda: desk.paper_sets.issue(1, WHO, SECOND_VISIT))
    assert CITRA["nama"] in question.message
    desk.fill(1, WHO, plan_answers([question]))
    for paper in desk.paper_sets.issue(1, WHO, SECOND_VISIT):
        (warning,) = list_warnings(paper, CODE)
        assert CITRA["nama"] in warning
    assert list_pending(desk, 1) == []


def retype_rank(client):
    place = "pejabat.verifikator_lpse[2].pangkat"
    save(open_form(client, ",".join(SECOND_VISIT), place=place), {place: LOW_RANK})


def name_successor(client):
    hand_over(client, "verifikator_lpse", CITRA)


def type_both_holders(client):
    holders = [ANI | {"pangkat": RANK}, CITRA]
    assert client.patch("/api/kasus/1", json={"pejabat.verifikator_lpse": holders}).is_success


@pytest.mark.parametrize("remedy", subset([retype_rank, name_successor, type_both_holders], slice(1)))
@pytest.mark.usefixtures("second_visit")
def test_putting_the_successors_rank_right_needs_no_correction(desk, program, remedy):
    remedy(program)
    assert list_pending(desk, 1) == []
    for paper in desk.paper_sets.issue(1, WHO, SECOND_VISIT):
        assert list_warnings(paper, CODE) == []
    signature = read_words(desk, 1, SECOND_VISIT[0]).rpartition(CITRA["nama"])[2]
    assert (LOW_RANK in signature, list_pending(desk, 1)) == (True, [])


def test_a_purchase_asks_each_ppks_rank_by_name(desk, browser):
    appoint_ppk(desk, ANI, BUDI)
    browser.get(f"/?kunci={KEY}")
    dates = {
        "tanggal": "6/10/2026",
        "isian.bast-pembelian.tanggal": "7/10/2026",
        "isian.kuitansi.tanggal": "14/10/2026",
    }
    screen = Screen(browser).fill(FIRST | dates)
    ranks = {"pejabat.ppk[1].pangkat": RANK, "pejabat.ppk[2].pangkat": LOW_RANK}
    for place, person in zip(ranks, (ANI, BUDI), strict=True):
        (box,) = screen.tree.xpath("//input[@name=$place]/..", place=place)
        assert len(box.xpath(".//input")) == 1
        assert person["nama"] in box.text_content()
    screen.fill(ranks).issue()
    assert f"{ANI['nama']}\n{RANK}" in read_words(desk, 1, "bast-pembelian")
    assert f"{BUDI['nama']}\n{LOW_RANK}" in read_words(desk, 1, "kuitansi")
