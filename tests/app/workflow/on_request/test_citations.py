"""Later papers cite a paper on request once it exists, and never wait for one that nobody asked for."""

from datetime import date

import pytest

from pbj_rules import Office, with_values
from tests.app.workflow.on_request.cases import (
    BUNDLE,
    CHECKLIST,
    DECREE,
    DRAFT,
    MINUTES,
    REPAIR,
    WHO,
    load_preparation,
    load_repaired,
    load_tender,
    read,
)

REPAIR_CITED = "Nomor 600/231/PPK-Dinkes/IX/2020 tanggal 8 September 2020"
PROFILES_DECREE = "Nomor 800/10/Dinkes/2020 tanggal 13 Januari 2020"
APPOINTING = {f"isian.{DECREE}": {"tanggal": "2020-07-06"}}
CITING_THE_DECREE = [f"{BUNDLE}.1", "permohonan-pemilihan", "kontrak"]
SUCCESSOR = {
    "nama": "Budi Baru",
    "nip": "000000000000000902",
    "pangkat": "Penata",
    "jabatan": "PPK",
    "alamat": "Jalan Satu",
    "sk": "Keputusan Nomor 9/BARU",
}


def render(case, name):
    (paper,) = Office.open().prepare(case).render([name])
    return paper


# ======== the draft contract


def test_the_bundle_cites_the_issued_draft_contract(desk):
    office = Office(desk.office())
    (draft,) = office.prepare(load_preparation()).render([DRAFT], final=True)
    (bundle,) = office.prepare(load_preparation()).render([BUNDLE], final=True)
    assert f"Rancangan kontrak {draft.nomor} 5 Mei 2020" in read(bundle.content)


def test_a_row_without_a_date_takes_that_of_the_paper_that_it_cites():
    values = {
        f"isian.{DRAFT}": {"diminta": True, "nomor": "RK-1", "tanggal": "2020-07-13"},
        f"isian.{BUNDLE}[1].tanggal": "2020-07-14",
        f"isian.{BUNDLE}[1].isi_bundel": [{"nomor": "SPEK-1"}, {}, {}],
    }
    bundle = render(load_tender(values), f"{BUNDLE}.1")
    assert "Rancangan kontrak RK-1 13 Juli 2020" in read(bundle.content)
    assert "rujukan-rancangan-dalam-bundel-berbeda" not in [warning.pemeriksaan for warning in bundle.peringatan]


def test_the_bundle_does_not_wait_for_an_unrequested_draft():
    bundle = render(load_preparation(), BUNDLE)
    assert "Rancangan kontrak - 5 Mei 2020" in read(bundle.content)
    assert bundle.kosong == (f"isian.{BUNDLE}.nomor",)


def test_a_draft_that_is_issued_after_the_bundle_calls_for_no_correction(desk):
    desk.begin(load_preparation(), WHO)
    desk.issue(1, WHO, BUNDLE)
    desk.issue(1, WHO, DRAFT)
    assert not desk.package(1).pending


# ======== the repair of a handover's papers


@pytest.mark.parametrize("name", [f"{CHECKLIST}.2", MINUTES])
def test_the_second_check_cites_the_repair(name):
    assert REPAIR_CITED in read(render(load_repaired(), name).content)


def test_the_first_check_does_not_cite_a_repair_of_the_same_day():
    case = with_values(load_repaired(), {f"isian.{REPAIR}.tanggal": "2020-09-03"})
    assert "600/231" not in read(render(case, f"{CHECKLIST}.1").content)


@pytest.mark.parametrize("name", [f"{CHECKLIST}.2", MINUTES])
@pytest.mark.parametrize("entries", [None, {"tanggal": "2020-09-08"}], ids=["nothing", "dated"])
def test_no_check_waits_for_an_unrequested_repair(name, entries):
    paper = render(with_values(load_repaired(), {f"isian.{REPAIR}": entries}), name)
    assert not [place for place in paper.kosong if "perbaikan" in place]
    assert "8 September" not in read(paper.content)


def test_a_typed_letter_does_not_get_the_repairs_date():
    case = with_values(load_repaired(), {f"isian.{MINUTES}.perbaikan": "77/LAIN"})
    assert "Nomor 77/LAIN;" in read(render(case, MINUTES).content)


# ======== the decree that appoints the PPK


def test_later_papers_cite_the_issued_decree(desk):
    desk.begin(load_tender(APPOINTING), WHO)
    decree = desk.issue(1, WHO, DECREE)
    for name in CITING_THE_DECREE:
        text = read(desk.download(1, name))
        assert f"Keputusan Pengguna Anggaran Nomor {decree.nomor} tanggal 6 Juli 2020" in text, name


@pytest.mark.parametrize("name", CITING_THE_DECREE)
def test_without_a_request_they_cite_the_profile(name):
    paper = render(load_tender(APPOINTING), name)
    assert PROFILES_DECREE in read(paper.content)
    assert not [place for place in paper.kosong if DECREE in place]


def test_a_successor_cites_their_own_decree(desk):
    desk.begin(load_tender(APPOINTING), WHO)
    decree = desk.issue(1, WHO, DECREE)
    desk.replace_official(1, WHO, "ppk", SUCCESSOR, date(2020, 7, 27))
    assert decree.nomor in read(desk.download(1, f"{BUNDLE}.1"))
    contract = read(desk.download(1, "kontrak"))
    assert "9/BARU" in contract
    assert decree.nomor not in contract


def test_another_name_typed_over_the_ppk_does_not_get_the_decree(desk):
    desk.begin(load_tender(APPOINTING), WHO)
    decree = desk.issue(1, WHO, DECREE)
    desk.fill(1, WHO, {"pejabat.ppk": SUCCESSOR})
    contract = read(desk.download(1, "kontrak"))
    assert not ("Budi Baru" in contract and decree.nomor in contract)


def test_another_signer_of_the_contract_cites_their_own_decree():
    decree = {"diminta": True, "nomor": "SK-1", "tanggal": "2020-07-06"}
    case = load_tender({f"isian.{DECREE}": decree, "pejabat.pejabat_penandatangan_kontrak": SUCCESSOR})
    contract = read(render(case, "kontrak").content)
    assert "9/BARU" in contract
    assert "SK-1" not in contract


def test_a_decree_that_is_issued_late_calls_for_no_correction(desk):
    desk.begin(load_tender(APPOINTING), WHO)
    desk.paper_sets.issue(1, WHO, ["laporan-reviu-spek-rab", "hps", f"{BUNDLE}.1"])
    desk.issue(1, WHO, DECREE)
    assert not desk.package(1).pending
