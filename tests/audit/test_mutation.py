"""The shipped scenarios notice rules that are altered in any place; what they cannot notice is explained."""

from __future__ import annotations

import shutil
from collections.abc import Iterable
from pathlib import Path

import pytest
from attrs import evolve

from pbj_rules import Engine
from pbj_rules.audit.mutation.altering import alterations
from pbj_rules.audit.mutation.effects import effects, unshown
from pbj_rules.audit.mutation.mutants import DOCUMENT, Mutant, mutants
from pbj_rules.audit.mutation.scenarios import Scenarios, explain_survivor, find_survivors
from pbj_rules.engine.analysis.enumerating import Enumeration
from pbj_rules.engine.language.parser import Vocabulary, parse_condition
from pbj_rules.engine.language.saying import say
from pbj_rules.engine.regulation.model import Regulation
from tests.audit.law_scenarios import scenarios_under
from tests.support.spoiling import SHIPPED
from tests.support.totals import count_totals
from tests.support.trials import draw

FEW = 12  # one mutant of so many is enough for every day


def survivors(scenarios: Scenarios, altered: Iterable[Mutant]) -> list[Mutant]:
    return find_survivors(scenarios, altered, SHIPPED)


def unexplained(regulation: Regulation, surviving: Iterable[Mutant]) -> list[tuple[str, str]]:
    enumeration = Enumeration(regulation)
    return [(mutant.tempat, mutant.ubahan) for mutant in surviving if not explain_survivor(mutant, enumeration)]


@pytest.mark.parametrize("status", ["status: ditolak", ""])
def test_a_branch_that_ends_its_sop_can_be_altered(status, tmp_path) -> None:
    rules = shutil.copytree(Path(__file__).parents[2] / "docs/contoh/kecamatan-misal/aturan", tmp_path / "aturan")
    table = rules / "cuti.yaml"
    table.write_text(table.read_text("utf-8").replace("status: ditolak", status, 1), "utf-8")
    regulation = Engine.from_directory(rules).regulation
    assert [one for one in mutants(regulation) if one.ubahan.startswith("lanjut selesai")]


def test_the_scenarios_notice_altered_rules(engine: Engine, scenarios: Scenarios, altered: tuple[Mutant, ...]) -> None:
    assert unexplained(engine.regulation, survivors(scenarios, altered[::FEW])) == []


@pytest.mark.lama
def test_the_scenarios_notice_98_of_100_altered_rules_and_every_altered_paper(
    engine: Engine, scenarios: Scenarios, altered: tuple[Mutant, ...]
) -> None:
    """The share is of all mutants, so a sample can only refute it."""
    surviving = survivors(scenarios, draw(altered, 150, name=lambda mutant: f"{mutant.tempat} {mutant.ubahan}"))
    assert unexplained(engine.regulation, surviving) == []
    loading = sum(mutant.loads for mutant in altered)
    assert loading > 1500
    assert len(surviving) <= loading * 0.02
    assert DOCUMENT not in {mutant.jenis for mutant in surviving}


@pytest.mark.lama
@pytest.mark.parametrize(("few", "unseen"), [(FEW, 0.05), pytest.param(1, 0.02, marks=pytest.mark.full_only)])
@pytest.mark.parametrize("law", ["perpres-16-2018", "perpres-12-2021", "perpres-46-2025", "peraturan-lkpp-3-2026"])
@pytest.mark.sample(1)
def test_the_scenarios_notice_98_of_100_alterations_of_what_a_law_changed(
    engine: Engine, law: str, few: int, unseen: float
) -> None:
    """Of few, chance may leave more unnoticed."""
    regulation = engine.regulations[law]
    changed = {row.id for row in regulation.rows() if any(one.sumber is not None for one in row.citations)}
    made = [mutant for mutant in mutants(regulation) if mutant.baris in changed and not mutant.tak_tampak][::few]
    unnoticed = unexplained(regulation, survivors(scenarios_under(law, engine), made))
    assert len(unnoticed) <= len(made) * unseen, unnoticed


def test_every_branch_paper_and_transition_is_altered(engine: Engine, altered: tuple[Mutant, ...]) -> None:
    places = {(mutant.jenis, mutant.tempat) for mutant in altered}
    for row in engine.regulation.rows():
        for decision in row.keputusan:
            for branch in decision.cabang:
                assert {("operator", f"cabang {branch.aturan}"), ("kutipan", f"cabang {branch.aturan}")} <= places
        for paper in row.dokumen:
            where = f"dokumen {paper.id} di baris {row.id}"
            assert {("dokumen", where), ("kutipan", where)} <= places
    assert {("ambang", f"parameter {number.id}") for number in engine.regulation.list_deciding_parameters()} <= places


def test_a_condition_is_altered_in_every_place(engine: Engine) -> None:
    names = {name: fact.symbol for name, fact in engine.regulation.fakta.items()}
    text = "paket.pagu > 5 dan tidak (perubahan_dokumen memuat salah satu dari [hps, lainnya])"
    made = [change.tree for change in alterations(parse_condition(text, Vocabulary(names, {})))]
    said = {say(tree) for tree in made}
    assert len(made) == len(said), "no alteration is made twice"
    pagu, changes = "pagu anggaran paket", "perubahan dokumen pemilihan"
    assert {
        f"{pagu} paling sedikit Rp5 dan {changes} tidak memuat hps maupun lainnya",
        f"{pagu} lebih dari Rp4 dan {changes} tidak memuat hps maupun lainnya",
        f"{pagu} lebih dari Rp5 dan {changes} memuat hps atau lainnya",
        f"{pagu} lebih dari Rp5 dan {changes} tidak memuat hps",
        f"{pagu} lebih dari Rp5; atau {changes} tidak memuat hps maupun lainnya",
        f"{pagu} lebih dari Rp5",
    } <= said


def test_a_scenario_less_lets_through_what_it_alone_noticed(scenarios: Scenarios, altered: tuple[Mutant, ...]) -> None:
    alone = "tender-seleksi/adendum-hps-dan-lainnya-disetujui-ppk"
    accepted = {name: result for name, result in scenarios.accepted.items() if name != alone}
    fewer = Scenarios({name: scenarios.cases[name] for name in accepted}, accepted)
    here = [mutant for mutant in altered if mutant.baris == "tender-seleksi/4"]
    let_through = [mutant for mutant in survivors(fewer, here) if scenarios.notice(mutant.regulation, mutant.baris)]
    assert [mutant.tempat for mutant in let_through] == ["cabang adendum-adendum"]


def test_the_scenarios_show_the_independent_effect_of_every_condition(engine: Engine, scenarios: Scenarios) -> None:
    wanted = effects(engine.regulation)
    assert len(wanted) == count_totals()["effects of conditions"]
    assert unshown(engine.regulation, wanted, scenarios) == []


def test_a_warning_that_differs_is_noticed(engine: Engine, scenarios: Scenarios) -> None:
    name = "registrasi-auditor/masa-audit-mendahului-tanggal-kasus"
    accepted = scenarios.accepted[name]
    assert accepted.peringatan
    assert Scenarios({name: scenarios.cases[name]}, {name: evolve(accepted, peringatan=())}).notice(engine.regulation)
