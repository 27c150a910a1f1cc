"""Every ending has a next step, and a new round leaves the old one intact."""

import pytest
from attrs import evolve

from pbj_rules import InputError, Office
from pbj_rules.app.packages.endings import ROUND, find_ending, load_endings
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.refusals import ReasonRequiredError
from pbj_rules.app.workflow.questioning import asked_now
from pbj_rules.app.workflow.restart import plan_restart
from pbj_rules.engine.regulation.decisions import STATUSES
from pbj_rules.inputs.places import value_at
from pbj_rules.store import StoredCase
from pbj_rules.store.package_list.listing import Filter
from tests.app.web.application import NOW
from tests.app.workflow.cases import FAILED, SAMPLES

WHO = "Staf"


def test_every_ending_under_every_law_has_its_own_next_step():
    endings, marks, stops = load_endings(), {"selesai", *STATUSES}, set()
    for regulation in Office.open().engine.regulations.values():
        for row in regulation.rows():
            branches = [(f"{one.id}={way.nilai}", way.status) for one in row.keputusan for way in one.cabang]
            for mark, status in [(row.id, row.status), *branches]:
                marks.add(mark)
                stops |= {mark} if status else set()
    covered = {mark for ending in endings.akhir if ending.steps for mark in ending.bila}
    assert len(stops) > 40
    assert (stops | set(STATUSES)) - covered == set()
    named = {row for step in endings.langkah.values() for row in step.dari}
    assert (covered | named) - marks == set()


def test_every_round_that_a_sample_is_offered_leads_to_a_question(desk):
    office, tried = desk.office(), set()
    rules = desk.begin(FAILED, WHO).stored.rules
    for path in sorted(SAMPLES.glob("*/*.yaml")):
        if not any(word in path.stem for word in ("gagal", "ulang", "sanggah", "ditolak", "penunjukan-langsung")):
            continue
        file = office.engine.read(path).to_dict()
        for law in ({}, {"regulasi": "berlaku"}):
            package = Package(StoredCase(1, file | law, 1, rules), office)
            ending = find_ending(package.evaluated)
            for name, step in (ending.steps if ending else {}).items():
                if step.jenis == ROUND and (key := (name, package.evaluated.jalur[0], ending.judul)) not in tried:
                    tried.add(key)
                    case = plan_restart(package, step, NOW.date()).case
                    assert office.engine.questions(case), (path, name)
                    assert case.paket.get("hps") == package.typed.paket.get("hps")
    assert {name for name, *_ in tried} >= {"tender-ulang", "evaluasi-ulang", "penawaran-ulang", "pemilihan-ulang"}


def test_each_round_numbers_its_own_papers_and_all_stay_verifiable(desk, program):
    file = desk.office().engine.read(FAILED).to_dict()
    file["isian"]["pengumuman-tender"].pop("nomor", None)
    number, papers = desk.begin(file, WHO).id, []
    for ended in (1, 2):
        papers.append(desk.issue(number, WHO, "pengumuman-tender"))
        state = program.post(f"/api/kasus/{number}/putaran", json={"langkah": "tender-ulang"}).json()
        assert state["hasil"]["status"] == "menunggu"
        assert "terbit" not in {one["keadaan"] for one in state["naskah"]}
        assert program.get(f"/api/kasus/{number}/putaran").json()["putaran"] == ended + 1
        with pytest.raises(InputError, match="belum ada yang dapat diurungkan"):
            desk.undo(number, WHO)
        desk.fill(number, WHO, file)
    desk.fill(number, WHO, {"isian.pengumuman-tender.nomor": papers[0].nomor})
    with pytest.raises(InputError, match="sudah"):
        desk.issue(number, WHO, "pengumuman-tender")
    desk.undo(number, WHO)
    papers.append(desk.issue(number, WHO, "pengumuman-tender"))
    assert [one.nomor.split("/")[1] for one in papers] == ["1", "2", "3"]
    copies = desk.list_issued(number)
    assert [(one.ended_round, one.superseded_by) for one in copies] == [(1, None), (2, None), (0, None)]
    assert [one.paper.content for one in copies] == [one.content for one in papers]
    assert {desk.verify(one.content).catatan_kantor for one in papers} == {"terbit"}
    assert not desk.series().ganda
    assert desk.rounds.list(number)[0].keputusan[-1]["nilai"] == "gagal"
    assert papers[0].nomor in program.get(f"/paket/{number}/putaran").text
    with pytest.raises(InputError, match="sudah menerbitkan"):
        desk.rounds.withdraw(number, WHO)


def test_a_repeat_that_is_dated_before_the_failure_is_asked_about(desk):
    desk = evolve(desk, now=lambda: NOW.replace(year=2021))
    file = desk.office().engine.read(FAILED).to_dict()
    file["isian"]["pengumuman-tender"].pop("nomor", None)
    number = desk.begin(file, WHO).id
    desk.issue(number, WHO, "pengumuman-tender")
    minutes = desk.issue(number, WHO, "ba-tender-gagal")
    desk.rounds.start(number, WHO, "tender-ulang")
    desk.fill(number, WHO, file)

    with pytest.raises(InputError, match="mengakhiri putaran sebelumnya") as refusal:
        desk.issue(number, WHO, "pengumuman-tender")

    (question,) = refusal.value.problems
    assert minutes.nomor in question.message
    desk.fill(number, WHO, {question.path: "Tanggal berita acara itu yang keliru"})
    assert desk.issue(number, WHO, "pengumuman-tender").nomor.split("/")[1] == "2"


def test_each_step_keeps_what_comes_before_it(desk, program):
    number = desk.begin(SAMPLES / "proses-utama/pengadaan-lengkap-barang.yaml", WHO).id
    for paper in ("hps", "pengumuman-tender", "ba-evaluasi"):
        desk.issue(number, WHO, paper)
    before = desk.fill(number, WHO, {"fakta.ada_sanggah": True, "fakta.sanggah_diterima": True}).stored.file
    assert 'class="akhir berhenti"' in program.get(f"/paket/{number}").text
    price = before["penyedia"][0]["penawaran"]["harga"]
    for step, issued, question, prices in [
        ("evaluasi-ulang", {"hps", "pengumuman-tender"}, "ada_sanggah", [price]),
        ("penawaran-ulang", {"hps", "pengumuman-tender"}, "jumlah_penawaran", [None]),
        ("tender-ulang", {"hps"}, "perubahan_dokumen", []),
    ]:
        assert "Mulai putaran 2" in program.get(f"/paket/{number}/putaran/baru?langkah={step}").text
        package = desk.rounds.start(number, WHO, step)
        assert {one.id for one in package.papers if one.keadaan == "terbit"} == issued
        assert package.questions[0].fakta == question
        assert [one.get("penawaran", {}).get("harga") for one in package.typed.penyedia[:1]] == prices
        assert package.stored.file["isian"]["hps"] == before["isian"]["hps"]
        assert "jawaban-sanggah" not in package.produced
        with pytest.raises(InputError, match="tidak tersedia"):
            desk.rounds.start(number, WHO, step)
        restored = desk.rounds.withdraw(number, WHO)
        assert (restored.stored.file, len(restored.left)) == (before, 3)


def test_the_failure_record_comes_and_goes_with_the_answer(desk, program):
    facts = {"perubahan_dokumen": [], "jumlah_penawaran": 1}
    number = desk.begin({"kasus": "a", "sop": "tender-seleksi", "tanggal": "2020-04-01", "fakta": facts}, WHO).id
    fact = "jumlah_penawaran_perpanjangan"
    assert "ba-tender-gagal" in desk.answer(number, WHO, fact, 1).produced
    assert "ba-tender-gagal" not in desk.reconsider(number, WHO, fact, 1, 3).produced
    assert "ba-tender-gagal" in desk.undo(number, WHO).produced
    history = program.get(f"/paket/{number}/riwayat").text
    assert "ditambahkan" in history
    assert "{}" not in history


@pytest.mark.parametrize("state", ["dibatalkan", "diarsipkan"])
def test_a_closed_package_is_read_only_until_reopened(desk, program, state):
    number = desk.begin({"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01"}, WHO).id
    url = f"/api/kasus/{number}/keadaan"
    assert program.post(url, json={"keadaan": state, "alasan": " - "}).status_code == 422
    assert program.post(url, json={"keadaan": state, "alasan": "Dana <dialihkan>"}).json()["ditutup"] == state
    with desk.open_access() as access:
        assert not access.kept.listing.find(Filter(status=state), 1)[0].is_open
    page = program.get(f"/paket/{number}").text
    assert "Dana &lt;dialihkan&gt;" in page
    assert "/jawaban" not in page
    with pytest.raises(InputError, match=f"sudah {state}"):
        desk.answer(number, WHO, "jumlah_peserta", 3)
    desk.closing.reopen(number, WHO, "Dana tersedia")
    assert "menunggu" in program.get("/api/kasus").text
    assert [one.act for one in desk.history(number)] == ["dibuka", state, ""]
    assert desk.answer(number, WHO, "jumlah_peserta", 3).questions[0].fakta == "jumlah_lulus"


def test_hints_name_the_outcome_and_say_where_the_flow_ends(desk):
    desk.begin({"kasus": "a", "sop": "tender-seleksi", "tanggal": "2020-04-01"}, WHO)
    for fact, answer in [("perubahan_dokumen", []), ("jumlah_penawaran", 1), ("jumlah_penawaran_perpanjangan", 1)]:
        hints = " ".join(one.follows for one in asked_now(desk.package(1)).ranges)
        assert hints.strip()
        assert "Lanjut ke" not in hints
        assert "memyampaikan" not in hints
        desk.answer(1, WHO, fact, answer)
    assert "Gagal. Lalu dibuat: Berita acara tender/seleksi gagal. Alur berakhir di sini" in hints


@pytest.mark.parametrize(
    ("step", "place"),
    [("tender-ulang", "pengumuman-tender"), ("penawaran-ulang", "ba-evaluasi"), ("evaluasi-ulang", "bahp")],
)
def test_a_new_round_is_scheduled_after_the_old_one(desk, step, place):
    file = desk.office().engine.read(SAMPLES / "proses-utama/pengadaan-lengkap-barang.yaml").to_dict()
    file["isian"].setdefault("jadwal", {})
    file["fakta"] |= {"ada_sanggah": True, "sanggah_diterima": True}
    later = evolve(desk, now=lambda: NOW.replace(month=10))
    later.rounds.start(desk.begin(file, WHO).id, WHO, step)
    package = desk.fill(1, WHO, {"fakta.jumlah_penawaran": 3})
    assert value_at(package.case.isian, f"{place}[1].tanggal") > later.now().date()


def test_rounds_and_closing_respect_duties_and_secrets(desk):
    file = desk.office().engine.read(SAMPLES / "proses-utama/pengadaan-lengkap-barang.yaml").to_dict()
    file["fakta"] |= {"ada_sanggah": True, "sanggah_diterima": True}
    desk.begin(file, WHO)
    for paper in ("pengumuman-tender", "ba-evaluasi"):
        desk.issue(1, WHO, paper)
    desk.accounts.add("kepala", "Kepala", "sandi-untuk-uji-saja", ["ukpbj", "administrator"])
    desk.accounts.separate_duties(WHO)
    head = desk.as_account("kepala")
    head.rounds.start(1, WHO, "tender-ulang")
    assert [one.name for one in head.list_issued(1)] == ["pengumuman-tender"]
    assert "penawaran" not in head.rounds.load_package(1, 1).typed.penyedia[0]
    with pytest.raises(ReasonRequiredError):
        head.closing.cancel(1, WHO, "Dana dialihkan")
    assert head.acting_for("pa-kpa", "Surat PA").closing.cancel(1, WHO, "Dana dialihkan").stored.closed


@pytest.mark.parametrize(("reason", "code"), [(" - ", "teks-kosong"), ("a" * 1001, "teks-terlalu-panjang")])
def test_every_act_refuses_the_same_reasons(desk, reason, code):
    number = desk.begin({"kasus": "a", "sop": "prakualifikasi", "tanggal": "2026-04-13"}, WHO).id
    for act in (desk.closing.cancel, desk.move_rules, lambda *given: desk.laws.change(*given[:2], "berlaku", given[2])):
        with pytest.raises(InputError) as refused:
            act(number, WHO, reason)
        assert refused.value.problems[0].kode == code
    assert desk.package(number).revision == 1
