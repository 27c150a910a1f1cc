"""The program's own dates stay proposals, and block nothing."""

import json
from datetime import UTC, date, datetime
from pathlib import Path

import pytest
from attrs import evolve

from pbj_rules import Office
from pbj_rules.app.packages.endings import ROUND, load_endings
from pbj_rules.app.packages.windows import find_package_windows
from pbj_rules.app.workflow.restart import plan_restart
from pbj_rules.inputs.places import value_at, values_at_places
from tests.app.packages_in_work import WHO, load_unnumbered
from tests.app.questions import issue_asked, issue_confirming
from tests.app.stage_forms.stages import Screen
from tests.app.workflow.cases import FAILED, SAMPLES
from tests.support.desk_fixtures import JANUARY, desk_in_january  # noqa: F401
from tests.support.yaml_files import load_yaml

AFTER_THE_AWARD = datetime(2020, 8, 24, 3, tzinfo=UTC)
PAID_EARLY = Path(__file__).with_name("inputs") / "usulan-sesudah-pembayaran.json"
TENDER = "proses-utama/pengadaan-lengkap-barang"
PREQUALIFIED = "proses-utama/pengadaan-lengkap-konsultansi"
UNTIL_THE_AWARD = {
    "laporan-reviu-spek-rab", "persetujuan-spek-rab", "hps", "dok-persiapan-pengadaan", "permohonan-pemilihan",
    "sk-pokja", "ba-reviu-dpp", "penetapan-metode", "jadwal-pemilihan", "dok-pemilihan", "pengumuman-tender", "bapp",
    "usulan-perubahan", "adendum", "ba-pembukaan-penawaran", "ba-evaluasi", "ba-klarifikasi-negosiasi", "bahp",
    "ba-penetapan-pemenang", "pengumuman-pemenang", "belanja",
}  # fmt: skip
# A sample that passes the row from which each step repeats.
SAMPLE_BY_STEP = {
    "tender-ulang": TENDER,
    "penunjukan-langsung": TENDER,
    "penawaran-ulang": TENDER,
    "evaluasi-ulang": TENDER,
    "prakualifikasi-ulang": PREQUALIFIED,
    "kualifikasi-ulang": PREQUALIFIED,
    "evaluasi-kualifikasi-ulang": PREQUALIFIED,
    "pemilihan-ulang": "pengadaan-langsung/spk-lengkap-barang",
}


def test_every_step_that_proposes_days_is_tried():
    steps = load_endings().langkah
    assert {name for name, step in steps.items() if step.jenis == ROUND and step.hari} == SAMPLE_BY_STEP.keys()


@pytest.mark.parametrize("name", SAMPLE_BY_STEP)
def test_a_new_round_stores_its_days_only_as_proposals(desk, name):
    number = desk.begin(SAMPLES / f"{SAMPLE_BY_STEP[name]}.yaml", WHO).id
    package = desk.fill(number, WHO, {"isian.jadwal": {}})
    before = dict(values_at_places(package.typed.to_dict()))

    file = plan_restart(package, load_endings().langkah[name], JANUARY.date()).case.to_dict()

    assert value_at(file, "isian.jadwal.diusulkan")
    for place, value in values_at_places(file):
        if str(value).startswith("2027-") and before.get(place) != value:
            assert place.startswith("isian.jadwal.diusulkan["), place


def test_a_repeated_tender_is_dated_today_and_waits_for_no_typed_day(desk, program):
    case = {"kasus": "ulang", "sop": "proses-utama", "tanggal": "2026-12-01"}
    tender = desk.office().engine.read(SAMPLES / f"{TENDER}.yaml").to_dict()
    case |= {"paket": tender["paket"] | {"tahun_anggaran": 2027}, "isian": {"jadwal": {}}}
    case["fakta"] = tender["fakta"] | {"jumlah_penawaran": 1, "jumlah_penawaran_perpanjangan": 1}
    number = desk.begin(case, WHO).id

    package = desk.rounds.start(number, WHO, "tender-ulang")

    assert value_at(package.stored.file, "isian.jadwal-pemilihan.tanggal") is None
    page = program.get(f"/paket/{number}").text
    assert "hari yang diketik" not in page
    stage = Screen(program, program.get(f"/paket/{number}/tahap"))
    stage = stage.check(stage.fill({}))  # the typed prices raise a finding, which needs a reason
    check = stage.check(stage.fill({}))
    assert check.has("periksa"), check.text
    assert "4 Januari 2027" in check.text, check.text
    assert "sesudah hari ini" not in check.text


def repeat_evaluation(desk, *, is_issued):
    """Return a tender whose evaluation is repeated on 24 August 2020, after its typed period for objections."""
    case = load_yaml((SAMPLES / f"{TENDER}.yaml").read_bytes()) | {"kasus": "ambulans"}
    case["isian"] = {paper: entries for paper, entries in case["isian"].items() if paper in UNTIL_THE_AWARD}
    number = desk.begin(case, WHO).id
    desk.fill(number, WHO, {"isian.jadwal": {}})
    if is_issued:
        for paper in ("jadwal-pemilihan", "pengumuman-tender", "ba-evaluasi", "bahp", "pengumuman-pemenang"):
            issue_confirming(desk, number, [paper], "koreksi-aritmatik-pada-lumsum")  # it has no contract yet
    desk.fill(number, WHO, {"fakta.ada_sanggah": True, "fakta.sanggah_diterima": True})
    return desk.rounds.start(number, WHO, "evaluasi-ulang")


@pytest.mark.parametrize("is_issued", [False, True])
def test_the_days_of_a_repeated_evaluation_block_nothing(desk, is_issued):
    package = repeat_evaluation(evolve(desk, now=lambda: AFTER_THE_AWARD), is_issued=is_issued)
    assert [finding.pesan for finding in package.result.pemeriksaan if finding.tingkat == "salah"] == []


def test_a_repeated_evaluation_is_not_overdue_when_it_begins(desk):
    desk = evolve(desk, now=lambda: AFTER_THE_AWARD)
    repeat_evaluation(desk, is_issued=True)
    (listed,) = desk.search().kasus
    (task,) = [task for task in listed.pekerjaan if task.naskah == "ba-evaluasi"]
    assert task.tenggat >= AFTER_THE_AWARD.date()


def test_no_handover_is_proposed_after_the_typed_last_payment(desk):
    file = json.loads(PAID_EARLY.read_text("utf-8"))
    prepared = Office(desk.office()).prepare(file, issued=())
    papers = prepared.case.isian
    payment = date.fromisoformat(file["isian"]["ba-pembayaran"][1]["tanggal"])

    assert papers["ba-pemeriksaan-hasil"]["tanggal"] <= papers["bast-pertama"]["tanggal"] <= payment
    assert [finding.id for finding in prepared.result.pemeriksaan if finding.tingkat == "salah"] == []


def test_the_list_says_nothing_of_what_it_has_not_counted(desk, program):
    file = desk.office().engine.read(FAILED).to_dict()
    for position in range(8):
        desk.begin(file | {"kasus": f"paket-{position}", "paket": file["paket"] | {"kode_rup": f"7100{position}"}}, WHO)
    page = program.get("/").text
    assert page.count(file["paket"]["nama"]) >= 8
    assert "belum dihitung" not in page


def test_a_new_round_waits_for_the_papers_of_the_old_one(desk):
    case = load_unnumbered("mulai/kuorum-gagal")
    earlier = evolve(desk, now=lambda: datetime(2020, 6, 10, 3, tzinfo=UTC))
    number = earlier.begin(case, WHO).id
    failed_on = issue_asked(earlier, number, ["ba-tender-gagal"], "tanggal")[0].tanggal

    package = earlier.rounds.start(number, WHO, "tender-ulang")

    window = find_package_windows(package, {})["pengumuman-tender", 1]
    assert failed_on > date(2020, 6, 10)
    assert window.earliest.day == failed_on
