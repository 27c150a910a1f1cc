"""Every check speaks of the mistake that it is about, and is silent about what only looks odd."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from pbj_rules import with_values
from pbj_rules.documents.checks.checking import _Finder
from pbj_rules.documents.templates.compiled import compile_template, stamps_of
from pbj_rules.engine.result import AWAITED_ANSWER, FALSE_PREMISE, SLIPS
from pbj_rules.runtime.resources import cases_in, samples_directory
from tests.documents.checks.examples import EXAMPLES, case_of
from tests.documents.checks.packages import OFFICE, PACKAGES, at, changed, left_out, list_unmerged, steps
from tests.support.trials import scale, sizes
from tests.support.yaml_files import load_yaml

ODD = load_yaml((Path(__file__).parent / "ganjil.yaml").read_text(encoding="utf-8"))
BUILT_IN = (FALSE_PREMISE, AWAITED_ANSWER, "ketentuan-kontrak-diubah", *SLIPS)  # they have their own tests too
CHECKS = OFFICE.engine.regulation.pemeriksaan


def said(example: dict[str, Any], check: str) -> list[str]:
    case, run = case_of(example), _Finder.found_in
    with pytest.MonkeyPatch.context() as patch:  # the other checks have their own examples
        patch.setattr(_Finder, "found_in", lambda one, known: run(one, known) if one.read.check == check else iter(()))
        found = [finding for finding in list_unmerged(case) if finding.id not in BUILT_IN]
    for one in found:
        assert "(kosong)" not in one.pesan
        assert one.tempat
        file = case.to_dict()
        for place in one.tempat:
            at(file, steps(place)[:-1])
    return [one.pesan for one in found]


@pytest.mark.parametrize("example", EXAMPLES, ids=lambda one: one.get("pokok", one["pemeriksaan"]))
def test_a_check_speaks_of_a_mistake_and_is_silent_about_what_is_lawful(example: dict[str, Any]) -> None:
    assert said(example["salah"], example["pemeriksaan"])
    assert said(example["boleh"], example["pemeriksaan"]) == []


def test_what_a_check_calls_right_mends_what_it_speaks_of() -> None:
    mended = set()
    mending = {check.id for check in CHECKS.values() if any(finding.seharusnya for finding in check.temuan)}
    for example in (one for one in EXAMPLES if one["pemeriksaan"] in mending):
        case = case_of(example["salah"])
        for one in list_unmerged(case):
            if one.id == example["pemeriksaan"] and one.seharusnya:
                again = list_unmerged(with_values(case.to_dict(), one.seharusnya))
                assert (one.id, one.tempat) not in [(other.id, other.tempat) for other in again], one.seharusnya
                mended.add(one.id)
    assert mended == mending


@pytest.mark.parametrize("odd", ODD, ids=lambda one: next(iter(one["ubah"])))
def test_no_check_speaks_of_what_only_looks_odd(odd: dict[str, Any]) -> None:
    before = {one.id for one in list_unmerged(changed(odd["kasus"], {}))}
    assert [one.pesan for one in list_unmerged(changed(odd["kasus"], odd["ubah"])) if one.id not in before] == []


def test_every_check_has_an_example() -> None:
    assert {example["pemeriksaan"] for example in EXAMPLES} == set(CHECKS)


@pytest.mark.lama
def test_no_sample_is_wrong() -> None:
    cases = [OFFICE.engine.read(file) for file in cases_in(samples_directory())]
    wrong = {(case.kasus, one.id) for case in cases for one in list_unmerged(case) if one.tingkat == "salah"}
    unfit = (  # they show just that
        "rencana-seleksi-barang-500-juta",
        "rencana-tender-konsultansi-500-juta",
        "rencana-tender-cepat-konsultansi-10-juta",
    )
    assert wrong == {(name, "metode-bukan-untuk-jenis-ini") for name in unfit}


# Without them another price of the same bid counts, what is left to pay, a computed day, or the usual contract.
REPLACED = {
    ("penyedia", 1, "penawaran", "harga_terkoreksi"),
    ("penyedia", 0, "penawaran", "harga_negosiasi"),
    ("isian", "kontrak", "termin", 0, "persen"),
    ("isian", "sppbj", "batas_tanda_tangan"),
    ("isian", "kontrak", "jenis"),
}


@pytest.mark.parametrize("name", PACKAGES)
@sizes("step", 40, scale(7, 1))
@pytest.mark.sample(1)
def test_a_missing_value_makes_no_check_speak_but_those_that_ask_whether_it_is_there(step, name: str) -> None:
    asking = {check.id for check in CHECKS.values() if any("ada " in finding.bila for finding in check.temuan)}
    before = {one.id for one in list_unmerged(changed(name, {}))}
    spoke = [
        (way, one.id)
        for number, (way, case) in enumerate(left_out(name))
        if number % step == 0 or way == ("penyedia", 0, "nama")
        for one in list_unmerged(case)
        if one.id not in before | asking
    ]
    # An offer without a reason to fail has passed.
    assert [(way, check) for way, check in spoke if way not in REPLACED and way[-1] != "gugur"] == []


# What a paper cites may be younger here: a Pokja may stand all year, and who checks may begin before being told to.
LATER = {("sk-pokja", "permohonan-pemilihan"), ("hasil-periksa-administratif", "sp-pemeriksaan-administratif")}
# A bond is verified before the contract is signed; its letter cites only the addenda, where there are any.
LATER |= {("surat-jaminan", "kontrak")}
# A receipt cites only the addenda before it.
LATER |= {("kuitansi", "kontrak")}
# The SPPBJ names only the coming contract's form. Instalments precede the handover; the last has its own check.
LATER |= {("sppbj", "kontrak"), ("pembayaran-swakelola", "bast-swakelola")}
# A failure record precedes the negotiation with the next firm; the last record has its own check.
LATER |= {("ba-hasil-langsung", "ba-klarifikasi-negosiasi")}
# The draft contract and the check of the budget read the coming contract's terms, and not its number.
LATER |= {("rancangan-kontrak", "kontrak"), ("cek-anggaran", "kontrak")}
# The plan is approved before any report; the order of the flow dates the approval of a report.
LATER |= {("persetujuan-kinerja", "laporan-kinerja")}
# Existing cases type these two as papers from outside, whose dates must not become errors.
LATER |= {("persetujuan-spek-rab", "laporan-reviu-spek-rab")}
LATER |= {("keputusan-ppk-perubahan", "usulan-perubahan"), ("keputusan-ppk-perubahan", "dok-pemilihan")}
# The contract that the draft prints cites it, as dots.
LATER |= {("rancangan-kontrak", "sppbj")}


@pytest.mark.lama
def test_no_paper_cites_another_that_the_order_of_papers_forgets() -> None:
    fields, look, files = OFFICE.templates.fields, OFFICE.profile.look, OFFICE.templates.files
    blocks = stamps_of(OFFICE.templates.blocks_of(files["rancangan-kontrak"]).values())  # with those that it embeds
    own = {entry.name for entry in fields.package}  # `hps` in a template is the amount, not the paper
    cited = {
        (paper, fields.citable[name])
        for paper, file in files.items()
        for name in compile_template(file, look, blocks).variables & fields.citable.keys() - own
    }
    order = {(paper, one) for paper, earlier in OFFICE.engine.regulation.naskah_berurutan.items() for one in earlier}
    assert {(paper, one) for paper, one in cited if paper != one} - LATER <= order
