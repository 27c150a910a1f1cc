"""Proposing, previewing, approving and withdrawing a change of rule."""

import re
from datetime import date

import pytest
from sqlalchemy import update

from pbj_rules import Desk, InputError, Office
from pbj_rules.app.admin.rule_targets import parse_change
from pbj_rules.cli.init import write_office
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.wording import paragraphs_in
from pbj_rules.errors import PbjError
from pbj_rules.office.model import get_parts
from pbj_rules.store.tables import FILES
from tests.app.admin.proposals import QUORUM, TERMS, approve, build_tender, change_signs
from tests.app.offices import borrow_office
from tests.app.rule_edits import NOW, WHO, open_desk, set_rules
from tests.journeys.calculating.offices import connect_owner


def list_groups(proposal):
    groups = proposal["akibat"]["paket"].items()
    return {
        name: {one["nama"] for one in found} for name, found in groups if name not in ("jumlah", "contoh") and found
    }


@pytest.fixture
def desk(tmp_path):
    write_office(tmp_path / "kantor")
    return open_desk(tmp_path / "kantor")


def test_a_change_is_previewed_approved_and_withdrawn(desk, monkeypatch):
    monkeypatch.setattr("pbj_rules.app.admin.rule_screening._BATCH", 2)
    for case in (("dua", 2), ("desember", 2, "2026-12-31"), ("empat", 4), ("rusak", 2)):
        desk.begin(build_tender(*case), WHO)
    with desk.office().store.writing() as kept:
        kept.connection.execute(update(FILES).where(FILES.c.kasus == 4).values(isi=build_tender("rusak", "?")))
    changes, progress = desk.rule_changes, []

    def report(_step, done, total):
        progress.append((done, total))
        desk.fill(2, WHO, {"paket.lokasi": f"Desa {len(progress)}"})  # would time out if the preview held a lock

    proposal = changes.propose(WHO, QUORUM, report=report)
    assert {(1, 4), (4, 4)} <= set(progress)
    assert list_groups(proposal) == {"diputus_lain": {"dua"}, "dasar_lain": {"empat"}, "tak_terperiksa": {"rusak"}}
    sheet = " ".join(paragraphs_in(open_paper(changes.download(1))))
    assert all(words in sheet for words in (*TERMS.values(), "2 penawaran", "Pasal 51", "1 paket tidak dapat dinilai"))
    other = changes.propose(WHO, QUORUM)
    with pytest.raises(InputError, match="alasan belum"):
        approve(desk, proposal, "")
    with pytest.raises(InputError, match="baru saja diubah"):
        changes.approve(1, WHO, "lain", "a")
    assert not desk.office().own_rule_files

    assert not approve(desk, proposal)["usang"]
    assert changes.read(2)["usang"]
    for stale, message in ((other, "sudah berubah"), (proposal, "sudah disetujui")):
        with pytest.raises(InputError, match=message):
            approve(desk, stale)
    assert desk.package(1).result.keputusan[1].nilai == "kurang"
    assert desk.move_rules(1, WHO, "Aturan baru").result.keputusan[1].nilai == "terpenuhi"

    history = changes.withdraw(1, WHO, "Dicabut")["riwayat"]
    assert [one["keadaan"] for one in history] == ["diusulkan", "disetujui", "ditarik"]
    assert not desk.office().own_rule_files
    assert desk.package(1).result.keputusan[1].nilai == "terpenuhi"

    desk.begin(build_tender("mahal", 3, hps=950_000_000), WHO)
    level = changes.propose(WHO, {"jenis": "pemeriksaan", "id": "hps-melebihi-pagu", "nilai": "periksa", **TERMS})
    assert list_groups(level) == {"temuan_lain": {"mahal"}, "aturan_lama": {"dua"}, "tak_terperiksa": {"rusak"}}


@pytest.mark.lama
def test_the_preview_of_papers_says_when_a_package_has_older_rules(desk):
    desk.begin(build_tender("dua", 2), WHO)
    client = connect_owner(desk)
    desk.rule_changes.propose(WHO, QUORUM)
    page = client.get("/usulan/1").text
    assert "Apa yang berubah dalam naskahnya?" in page
    assert "bukan dari usulan ini" not in page

    set_rules(desk.office().folder, {"parameter.yaml": "parameter: [{id: kuorum_peserta, nilai: 2}]"})
    desk.rule_changes.propose(WHO, QUORUM)
    assert "bukan dari usulan ini" in client.get("/usulan/2?paket=1").text


@pytest.mark.lama
def test_the_sheet_says_from_when_until_when_and_for_whom(desk):
    set_rules(
        desk.office().folder, {"parameter.yaml": "parameter: [{id: kuorum_penawaran, nilai: 4, sejak: 2027-07-01}]"}
    )
    desk.rule_changes.propose(WHO, QUORUM | {"dasar_hukum": "Perbup 5/2026."})
    sheet = " ".join(paragraphs_in(open_paper(desk.rule_changes.download(1))))
    assert "dipakai mulai tanggal 1 Januari 2027." in sheet
    assert "Mulai 1 Juli 2027 perubahan ini digantikan" in sheet
    assert "hukum nasional: dahulu 1 penawaran, kini 2 penawaran" in sheet
    assert not re.search(r"5/2026\.(?! [A-Z])", sheet)  # a full stop only where a sentence ends


def test_an_unfinished_proof_is_no_proof(desk, monkeypatch):
    def give_up(*_):
        raise PbjError("terlalu banyak jalan")

    monkeypatch.setattr("pbj_rules.app.admin.rule_preview.prove_periods", give_up)
    with pytest.raises(InputError, match="terlalu banyak jalan"):
        approve(desk, desk.rule_changes.propose(WHO, QUORUM))


@pytest.mark.lama
def test_a_gap_cannot_be_approved(desk):
    proposal = desk.rule_changes.propose(WHO, change_signs(terpenuhi=">"))
    assert proposal["akibat"]["bukti"]["temuan"][0]["kasus"]["fakta"]["jumlah_penawaran"] == 3
    with pytest.raises(InputError, match="tidak tuntas"):
        approve(desk, proposal)
    assert not desk.office().own_rule_files


@pytest.mark.lama
def test_a_decision_that_national_law_splits_changes_only_in_the_perbup(desk):
    case = build_tender("tepat", 3, pagu=100_000_000_000)
    desk.begin(case, WHO)
    target = next(one for one in desk.rule_changes.list_targets() if one.id == "penetap-pemenang")
    texts = {name: text.replace(" > ", " >= ").replace(" <= ", " < ") for name, text in target.nilai.items()}
    proposal = desk.rule_changes.propose(WHO, change_signs() | {"id": target.id, "nilai": texts})
    assert list_groups(proposal) == {"diputus_lain": {"tepat"}}
    assert {one["id"] for one in proposal["akibat"]["pertentangan"]} == set(texts)
    assert not approve(desk, proposal)["usang"]
    assert desk.office().engine.evaluate(case).keputusan[-1].nilai == "pa-kpa"


@pytest.mark.lama
def test_a_condition_is_not_withdrawn_from_under_a_later_one(desk):
    changes = desk.rule_changes
    approve(desk, changes.propose(WHO, change_signs(terpenuhi=">", kurang="≤")))
    later = {"kuorum-penawaran-terpenuhi": "kuorum_penawaran < jumlah_penawaran"}
    approve(desk, changes.propose(WHO, change_signs() | {"nilai": later, "sejak": date(2028, 1, 1)}))
    with pytest.raises(InputError, match="lebih baru"):
        changes.withdraw(1, WHO, "Dicabut")
    changes.withdraw(2, WHO, "Dicabut")
    set_rules(desk.office().folder, {})
    assert changes.read(1)["usang"]
    assert changes.withdraw(1, WHO, "Dicabut")["keadaan"] == "ditarik"


@pytest.mark.parametrize("typed", ["Rp5.000.000.000,00", "5 miliar", "Rp. 5.000.000.000,-", 5_000_000_000])
def test_amounts_are_read_as_typed(typed):
    change = parse_change(get_parts(Office.open()), QUORUM | {"id": "ambang_pa_konsultansi", "nilai": typed}, date.min)
    assert (change.nilai, change.sejak) == (5_000_000_000, date(2027, 1, 1))


@pytest.mark.parametrize(
    ("given", "place"),
    [
        *(({"nilai": value}, "nilai") for value in ("0", "2,5", "", [2], True)),
        *(({"id": "ambang_pa_umum", "nilai": value}, "nilai") for value in ("100 miliar", "1.000,50", "", {"a": 1})),
        ({"sejak": "31 Februari 2027"}, "sejak"),
        ({"dasar_hukum": " "}, "dasar_hukum"),
        ({"id": "kuorum"}, "id"),
        (change_signs(terpenuhi="≥"), "nilai"),
        (change_signs(terpenuhi="=>"), "nilai"),
    ],
)
def test_bad_input_is_refused_at_its_field(tmp_path_factory, given, place):
    with borrow_office(tmp_path_factory) as office:
        changes = Desk(lambda: office, lambda: NOW).rule_changes
        with pytest.raises(InputError) as refused:
            changes.propose(WHO, QUORUM | given)
        assert {(one.path, one.file) for one in refused.value.problems} == {(place, None)}
        assert changes.all() == []
