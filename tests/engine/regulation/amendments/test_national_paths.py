"""An office's rows hold under national law too, or the author and the case are told."""

import pytest

from pbj_rules import Engine
from pbj_rules.engine.regulation.flow import successors
from pbj_rules.engine.regulation.snapshot import RuleSnapshot, SnapshotLibrary, read_shipped_rules
from tests.engine.regulation.amendments.authoring import (
    BY_HAND,
    FACT,
    HEADING,
    NEWEST,
    PERBUP,
    STEP,
    evaluate_example,
    list_warnings,
    load_rules,
    load_sample,
)

CONSULTANCY = "tender-seleksi/seleksi-satu-penawaran-dinegosiasi"
REFUSED = "tender-seleksi/pa-menolak-ditender-ulang"


@pytest.mark.parametrize("place", ['sebelum: "12"', 'sesudah: "11"'])
def test_a_step_that_no_branch_names_misses_nothing(tmp_path, engine, place):
    regulation = load_rules(tmp_path, NEWEST, fakta=FACT, tender=STEP.replace('sebelum: "12"', place))
    amended = Engine(regulation)
    assert amended.evaluate(load_sample(CONSULTANCY)).jalur[-1] == "tender-seleksi/11z"
    assert amended.evaluate(load_sample(REFUSED)).jalur == engine.evaluate(load_sample(REFUSED)).jalur
    assert list_warnings(regulation, tmp_path) == []


def test_a_step_wired_by_hand_is_reported_with_cases_that_show_it(tmp_path):
    regulation = load_rules(tmp_path, NEWEST, fakta=FACT, tender=STEP + BY_HAND)
    consultancy = Engine(regulation).evaluate(load_sample(CONSULTANCY))
    refused = Engine(regulation).evaluate(load_sample(REFUSED, sekda_setuju=True, ada_sanggah=False))
    assert "hukum nasional melompati baris `tender-seleksi/11z`" in " ".join(consultancy.peringatan)
    assert "perubahan aturan melompati baris `tender-seleksi/11a`" in " ".join(refused.peringatan)

    warnings = list_warnings(regulation, tmp_path)
    assert len(warnings) >= 2
    for warning in warnings:
        assert warning.file == str(tmp_path / "tender.yaml")
        assert warning.line in (10, 16, 17)  # the branches into and out of the step
        assert warning.message in evaluate_example(regulation, warning).peringatan


def test_a_step_wired_by_hand_is_asked_under_the_perbup(tmp_path):
    regulation = load_rules(tmp_path, fakta=FACT, tender=STEP + BY_HAND)
    assert Engine(regulation).evaluate(load_sample("mulai/pemenang-oleh-pa")).jalur[-1] == "tender-seleksi/11z"
    assert list_warnings(regulation, tmp_path) == []


def test_a_new_step_that_jumps_over_a_national_one_is_reported_at_the_offices_line(tmp_path):
    step = STEP.replace('sebelum: "12"', 'sebelum: "11a"').replace('lanjut: "11"', 'lanjut: "11a"')
    regulation = load_rules(tmp_path, NEWEST, fakta=FACT, tender=step)
    places = {(warning.file, warning.line) for warning in list_warnings(regulation, tmp_path)}
    assert places == {(str(tmp_path / "tender.yaml"), 10)}


@pytest.mark.parametrize(("after", "target"), [("10", "11"), ("14", "15")])
def test_a_step_may_name_the_row_that_follows_it_in_the_perbup(tmp_path, after, target):
    step = STEP.replace('lanjut: "11"', f'lanjut: "{after}"').replace('lanjut: "12"', f'lanjut: "{target}"')
    regulation = load_rules(tmp_path, NEWEST, fakta=FACT, tender=step.replace('sebelum: "12"', f'sesudah: "{after}"'))
    result = Engine(regulation).evaluate(load_sample("tender-seleksi/pedoman-tanpa-sanggah", sekda_setuju=True))
    assert {"tender-seleksi/10a", "tender-seleksi/11z"} <= set(result.jalur)


def test_a_step_may_end_the_case(tmp_path):
    step = STEP.replace('lanjut: "11"', 'lanjut: "16", status: ditolak')
    regulation = load_rules(tmp_path, NEWEST, perubahan=HEADING + FACT + step)
    assert Engine(regulation).evaluate(load_sample(CONSULTANCY, sekda_setuju=False)).status == "ditolak"


@pytest.mark.parametrize(
    "change",
    [
        'hapus: ["15", "16", "17", "18", "19"]',
        'baris: [{label: "15", kegiatan: Meminta pemeriksaan}, {label: "16", waktu: 2 hari}]',
    ],
)
def test_changing_rows_that_national_law_removed_harms_nothing(tmp_path, engine, change):
    regulation = load_rules(tmp_path, NEWEST, kontrak=f"sop: pelaksanaan-kontrak\n{change}")
    expected = {row.id: successors(row) for row in engine.regulations[NEWEST].rows()}
    assert {row.id: successors(row) for row in regulation.rows()} == expected
    assert Engine(regulation).evaluate(load_sample("tender-seleksi/pedoman-tanpa-sanggah")).status == "selesai"
    assert list_warnings(regulation, tmp_path) == []


@pytest.mark.parametrize("is_older", [True, False])
def test_older_pinned_rules_keep_their_paths(is_older):
    shipped, head = dict(read_shipped_rules()), f"{PERBUP}/regulasi.yaml"
    if is_older:
        shipped[head] = shipped[head].replace(b"sisipan_di_setiap_jalan: ya", b"")
    own = {"kontrak.yaml": b'sop: pelaksanaan-kontrak\nbaris: [{label: 99z, sebelum: "20", kegiatan: Mencatat}]'}
    engine = Engine.of(SnapshotLibrary(RuleSnapshot.of(shipped, own)))
    result = engine.evaluate(load_sample("pelaksanaan-kontrak/anggaran-tidak-tersedia-dibatalkan"))
    assert ("pelaksanaan-kontrak/99z" in result.jalur) != is_older
