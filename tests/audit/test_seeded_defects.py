"""Each sort of defect is found by the tool that should find it, with the row and a message that tells what to do.

=====================================  ========================================================
a defect of                            is found by
=====================================  ========================================================
names and targets (dangling, twice)    `pbj check`, when the rules are loaded
one condition (`>` for `>=`, one off,  `pbj prove`: the decision has a gap or an overlap
a branch dropped, a condition twice)
conditions that still fit each other   the scenarios: another result
(branches swapped, a parameter off,
both sides of a boundary moved)
=====================================  ========================================================
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from pbj_rules.audit.mutation.mutants import Mutant
from pbj_rules.audit.mutation.scenarios import Scenarios
from pbj_rules.cli.main import main
from pbj_rules.engine.regulation.loading import load_regulation
from tests.support.frozen_regulation import ANALYSIS, QUORUM, REPORT, TENDER, spoil_frozen
from tests.support.spoiling import spoilt

SHIPPED_QUORUM = "05-prakualifikasi.yaml"  # the scenarios are the samples of the shipped law
ENOUGH, FEW = "jika: jumlah_peserta >= kuorum_peserta", "jika: jumlah_peserta < kuorum_peserta"
BY_PA = """\
          - aturan: penetap-pemenang-pa-kpa
            nilai: pa-kpa
            jika: >-
"""
OVER = "              (paket.jenis = konsultansi dan paket.pagu > ambang"
REPEATED = f"""\
          - aturan: kuorum-peserta-cukup
            nilai: terpenuhi
            {ENOUGH}
            lanjut: "8"
            kutipan: jika 3 atau lebih dievaluasi
          - aturan: kuorum-peserta-kurang
"""
DROPPED = """\
          - aturan: kuorum-lulus-gagal
            nilai: gagal
            jika: jumlah_lulus < kuorum_lulus
            lanjut: "10"
            kutipan: jika kurang gagal
"""


def run(capsys: pytest.CaptureFixture[str], *arguments: str) -> tuple[int, Any, str]:
    status = main(list(arguments))
    said = capsys.readouterr()
    return status, json.loads(said.out) if "--json" in arguments and said.out else said.out, said.err


@pytest.mark.parametrize(
    ("file", "changes", "row", "said"),
    [
        pytest.param(
            REPORT, [('lanjut: "5"', 'lanjut: "9"')], "laporan-pemilihan/9", "baris tujuan", id="dangling branch"
        ),
        pytest.param(
            QUORUM,
            [('      baris: "5"\n', '      baris: "99"\n')],
            "prakualifikasi/99",
            "baris tujuan",
            id="dangling transition",
            marks=pytest.mark.lama,
        ),
        pytest.param(
            QUORUM,
            [("          - aturan: kuorum-peserta-kurang\n", REPEATED.replace("peserta-cukup", "peserta-terpenuhi"))],
            "05-prakualifikasi.yaml",
            "aturan `kuorum-peserta-terpenuhi` tertulis dua kali",
            id="a branch twice, with its name",
        ),
        pytest.param(
            QUORUM, [('lanjut: "7"', 'lanjut: "8"')], "prakualifikasi/7", "tidak terjangkau", id="row left behind"
        ),
    ],
)
def test_loading_finds_names_and_targets(
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    file: str,
    changes: list[tuple[str, str]],
    row: str,
    said: str,
) -> None:
    rules = spoil_frozen(tmp_path / "aturan", file, *changes)
    status, _, problems = run(capsys, "check", str(rules))
    assert status == 2
    assert row in problems
    assert said in problems
    # The prover, which has to work with such rules, tells it too.
    status, found, _ = run(capsys, "prove", "--rules", str(rules), "--json")
    assert (status, found["tuntas"]) == (1, False)
    assert any(said in problem for problem in found["kesalahan"])


def test_a_dangling_target_is_told_with_the_row_that_has_it(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    rules = spoil_frozen(tmp_path / "aturan", QUORUM, ('lanjut: "7"', 'lanjut: "77"'))
    _, found, _ = run(capsys, "prove", "--rules", str(rules), "--json")
    assert any("baris prakualifikasi/6.keputusan[1].cabang[2].lanjut" in problem for problem in found["kesalahan"])


def test_a_wording_that_no_longer_differs_from_the_reading_is_told(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    wording = """\
            - nilai: terpenuhi
              jika: jumlah_peserta_perpanjangan > kuorum_peserta
"""
    rules = spoil_frozen(tmp_path / "aturan", QUORUM, (wording, wording.replace(" > ", " >= ")))
    status, found, _ = run(capsys, "prove", "--rules", str(rules), "--json")
    assert (status, found["tuntas"], found["celah"]) == (1, False, [])
    (problem,) = found["kesalahan"]
    assert "baris prakualifikasi/7" in problem
    assert "sama dengan cabangnya" in problem


@pytest.mark.parametrize(
    ("file", "changes", "kind", "row", "facts"),
    [
        pytest.param(
            QUORUM,
            [(ENOUGH, ENOUGH.replace(">=", ">"))],
            "celah",
            "prakualifikasi/6",
            {"jumlah_peserta": 3},
            id="> for >=",
        ),
        pytest.param(
            QUORUM,
            [(FEW, FEW.replace("<", "<="))],
            "tumpang_tindih",
            "prakualifikasi/6",
            {"jumlah_peserta": 3},
            id="<= for <",
        ),
        pytest.param(
            ANALYSIS,
            [("jika: jumlah_pelaku_usaha_memenuhi >= 1", "jika: jumlah_pelaku_usaha_memenuhi >= 2")],
            "celah",
            "analisa-pelaku-usaha/5",
            {"jumlah_pelaku_usaha_memenuhi": 1},
            id="threshold one up",
            marks=pytest.mark.lama,
        ),
        pytest.param(
            ANALYSIS,
            [("jika: jumlah_pelaku_usaha_memenuhi < 1", "jika: jumlah_pelaku_usaha_memenuhi < 2")],
            "tumpang_tindih",
            "analisa-pelaku-usaha/5",
            {"jumlah_pelaku_usaha_memenuhi": 1},
            id="threshold one up on the other side",
            marks=pytest.mark.lama,
        ),
        pytest.param(
            QUORUM,
            [(DROPPED, "")],
            "celah",
            "prakualifikasi/9",
            {"jumlah_peserta": 3, "jumlah_lulus": 0},
            id="dropped branch",
        ),
        pytest.param(
            QUORUM,
            [("          - aturan: kuorum-peserta-kurang\n", REPEATED)],
            "tumpang_tindih",
            "prakualifikasi/6",
            {"jumlah_peserta": 3},
            id="duplicated condition",
        ),
        pytest.param(
            TENDER,
            [(f"{BY_PA}{OVER}", f"{BY_PA}{OVER.replace(' > ', ' >= ')}")],
            "tumpang_tindih",
            "tender-seleksi/11",
            None,
            id=">= for > in one half of a condition",
        ),
    ],
)
def test_the_prover_finds_conditions_that_do_not_fit_each_other(
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    file: str,
    changes: list[tuple[str, str]],
    kind: str,
    row: str,
    facts: dict[str, Any] | None,
) -> None:
    rules = spoil_frozen(tmp_path / "aturan", file, *changes)
    status, found, _ = run(capsys, "prove", "--rules", str(rules), "--json")
    assert (status, found["tuntas"]) == (1, False)
    assert [finding["baris"] for finding in found[kind]] == [row]
    case = found[kind][0]["contoh"]
    if facts is not None:
        assert {name: case["fakta"].get(name) for name in facts} == facts


@pytest.mark.parametrize(
    ("file", "changes", "decision", "found", "expected"),
    [
        pytest.param(
            SHIPPED_QUORUM,
            [(ENOUGH, ENOUGH.replace(">=", ">")), (FEW, FEW.replace("<", "<="))],
            "kuorum-peserta",
            "kurang",
            "terpenuhi",
            id="both sides of a boundary moved",
        ),
        pytest.param(
            "parameter.yaml",
            [("nilai: 3\n", "nilai: 4\n"), ("3 atau lebih", "4 atau lebih")],
            "kuorum-peserta",
            "kurang",
            "terpenuhi",
            id="threshold one off",
            marks=pytest.mark.lama,
        ),
        pytest.param(
            "parameter.yaml",
            [("nilai: 100000000000\n", "nilai: 100000000001\n"), ("diatas 100 M", "diatas 100000000001")],
            "penetap-pemenang",
            "pokja",
            "pa-kpa",
            id="threshold one rupiah off",
            marks=pytest.mark.lama,
        ),
        pytest.param(
            SHIPPED_QUORUM,
            [(ENOUGH, "jika: TUKAR"), (FEW, ENOUGH), ("jika: TUKAR", FEW)],
            "kuorum-peserta",
            "kurang",
            "terpenuhi",
            id="swapped branches",
            marks=pytest.mark.lama,
        ),
        pytest.param(
            SHIPPED_QUORUM,
            [('lanjut: "10"', 'lanjut: "8"')],
            "kuorum-peserta-perpanjangan",
            "prakualifikasi/8",
            "prakualifikasi/10",
            id="another target",
        ),
    ],
)
def test_the_scenarios_find_rules_that_fit_each_other_and_are_wrong(
    scenarios: Scenarios,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    file: str,
    changes: list[tuple[str, str]],
    decision: str,
    found: str,
    expected: str,
) -> None:
    rules = spoilt(tmp_path / "aturan", file, *changes)
    assert run(capsys, "prove", "--rules", str(rules), "--json")[0] == 0, "nothing that a proof could find"
    pairs = [
        (before, after)
        for name, result in scenarios.compare(load_regulation(rules))
        if not isinstance(result, str)
        for before, after in zip(scenarios.accepted[name].keputusan, result.keputusan, strict=False)
        if before.id == after.id == decision
    ]
    assert any((found, expected) in ((now.nilai, was.nilai), (now.lanjut, was.lanjut)) for was, now in pairs)


def test_every_swap_of_branches_and_every_step_of_a_threshold_is_found_by_a_scenario(
    scenarios: Scenarios, altered: tuple[Mutant, ...]
) -> None:
    tried = 0
    for mutant in altered:
        swapped = "↔" in mutant.ubahan and not mutant.tak_tampak
        if swapped or (mutant.jenis == "ambang" and mutant.tempat.startswith("parameter")):
            assert scenarios.notice(mutant.regulation, mutant.baris), (mutant.tempat, mutant.ubahan)
            tried += 1
    assert tried > 50
