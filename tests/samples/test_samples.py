"""The shipped samples: they give what is expected of them, and show everything that the rules can do."""

from __future__ import annotations

from itertools import chain
from pathlib import Path

import pytest
from syrupy.assertion import SnapshotAssertion

from pbj_rules import Engine, Office
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.engine.analysis.expectations import Tried, described, try_cases
from pbj_rules.engine.result import Result
from pbj_rules.inputs import read_file
from pbj_rules.runtime.resources import EXPECTATIONS, cases_in, samples_directory
from tests.documents.cases import SAMPLE_CASES, full_case, name_papers
from tests.support.internals import get_view, give_no_number
from tests.support.yaml_files import load_yaml

SAMPLES = samples_directory()

# Samples with all data for their papers; with SAMPLE_CASES they use every template.
COMPLETE = [
    "proses-utama/pengadaan-lengkap-konsultansi",
    "proses-utama/pengadaan-lengkap-barang",
    "proses-utama/pengadaan-lengkap-jalan",
    "pelaksanaan-kontrak/kontrak-sampai-pembayaran",
    "pelaksanaan-kontrak/kontrak-diputus",
    "pelaksanaan-kontrak/surat-perintah-kerja",
    "prakualifikasi/gagal-dengan-laporan-lengkap",
    "registrasi-auditor/akun-auditor-dengan-surat-lengkap",
    "registrasi-penyedia/pendaftaran-dengan-naskah-lengkap",
    "tender-seleksi/gagal-dengan-berita-acara-lengkap",
    "tender-seleksi/sanggah-banding-dengan-naskah-lengkap",
    "pelaksanaan-kontrak/kembali-untuk-evaluasi-ulang",
    "analisa-pelaku-usaha/tidak-ada-pelaku-usaha-yang-memenuhi",
    "pengelolaan-kinerja/rencana-disetujui-indikator-tercapai",
    "pengelolaan-risiko/risiko-ditangani-lalu-ditolerir",
    "laporan-pemilihan/laporan-dikembalikan-lalu-disahkan",
]


@pytest.fixture(scope="module")
def tried(engine: Engine) -> tuple[Tried, ...]:
    return try_cases(engine, SAMPLES)


@pytest.fixture(scope="module")
def results(tried: tuple[Tried, ...]) -> list[Result]:
    return [one.result for one in tried]


def test_every_sample_gives_what_is_expected_of_it(tried: tuple[Tried, ...]) -> None:
    assert [(one.file.stem, *one.beda) for one in tried if one.beda] == []


def test_of_every_sample_status_way_decisions_and_warnings_are_expected(
    tried: tuple[Tried, ...], snapshot: SnapshotAssertion
) -> None:
    """An older sample need not state a new decision: the snapshot pins its value there."""
    unstated = []
    stated = {file.parent: read_file(file).plain() for file in SAMPLES.rglob(EXPECTATIONS)}
    for one in tried:
        told, expected = described(one.result), stated[one.file.parent][one.file.stem]
        assert {"status", "jalur"} <= set(expected)
        for decision in told["keputusan"].keys() - expected.get("keputusan", {}).keys():
            unstated.append(f"{one.file.stem}: {decision} = {told['keputusan'][decision]}")
        for key in ("menunggu", "peringatan"):
            assert (key in expected) == bool(told[key]), (one.file.stem, key)
    assert "\n".join(["Decisions that harapan.yaml does not state:", *sorted(unstated)]) == snapshot


def test_the_results_say_what_they_said_when_they_were_last_read(
    results: list[Result], snapshot: SnapshotAssertion
) -> None:
    """Everything that results quote, call a paper or warn of, once: a changed word is a changed line."""
    said = set()
    for result in results:
        said.update(f"peringatan: {warning}" for warning in result.peringatan)
        for paper in result.dokumen:
            basis = " ".join([paper.dasar, *paper.anomali])
            copied = f", salinan dari {paper.salinan_dari}" if paper.salinan_dari else ""
            template = ", bertemplat" if paper.templat else ""
            said.add(f"{paper.baris} naskah {paper.id}: {paper.judul}{copied}{template} ({basis}: “{paper.kutipan}”)")
        for one in result.keputusan:
            basis = " ".join([one.dasar, *one.anomali])
            read = ", ".join([*one.fakta, *one.parameter])
            said.add(
                f"{one.baris} keputusan {one.id} = {one.nilai} → {one.lanjut}, "
                f"menurut {one.aturan} dari {read} ({basis}: “{one.kutipan}”)"
            )
    assert "\n".join(sorted(said)) == snapshot


def test_the_firing_record_holds_every_decision_and_every_paper(results: list[Result]) -> None:
    for result in results:
        assert [step.langkah for step in result.jejak] == list(range(1, len(result.jejak) + 1))
        deciding = [step for step in result.jejak if step.jenis == "keputusan"]
        decided = [
            (step.aturan, step.baris, step.kesimpulan[item.id])
            for step, item in zip(deciding, result.keputusan, strict=True)
        ]
        assert decided == [(item.aturan, item.baris, item.nilai) for item in result.keputusan]
        written = [
            (step.kesimpulan["dokumen"], step.baris, step.kunjungan) for step in result.jejak if step.jenis == "dokumen"
        ]
        assert written == [(item.id, item.baris, item.kunjungan) for item in result.dokumen]
        assert {step.baris for step in result.jejak} <= set(result.jalur)


def test_the_complete_samples_fill_every_template_without_a_blank() -> None:
    office, rendered = Office.open(), set()
    for source in (*(SAMPLES / f"{name}.yaml" for name in COMPLETE), *map(full_case, SAMPLE_CASES)):
        prepared = office.prepare(source, numbers=give_no_number)
        only = name_papers(get_view(prepared).productions)
        papers = prepared.render(only, final=True)
        assert not [paper.name for paper in papers if paper.kosong]
        rendered |= {paper.id for paper in papers}
    triggered = {paper.id for paper in SHIPPED.fields.papers.values() if paper.extra and paper.extra.triggers}
    assert rendered | triggered == SHIPPED.files.keys()  # the outcome book fills those that a failure triggers


@pytest.mark.parametrize("path", cases_in(SAMPLES), ids=lambda path: path.stem)
def test_a_sample_is_named_after_its_file_and_says_what_it_shows(path: Path) -> None:
    text = path.read_text(encoding="utf-8")
    comments = [line for line in text.splitlines()[:4] if line.startswith("# ")]
    assert 1 <= len(comments) <= 3
    case = load_yaml(text)
    assert case["kasus"] == path.stem
    assert path.parent.name in (case["sop"], "mulai")


def test_no_two_samples_share_a_name() -> None:
    assert len({path.stem for path in cases_in(SAMPLES)}) == len(cases_in(SAMPLES))


def test_the_samples_wait_for_every_fact_that_a_decision_needs(engine: Engine, results: list[Result]) -> None:
    needed = {
        (symbol.name, row.id)
        for row in engine.regulation.rows()
        for decision in row.keputusan
        for symbol in decision.fakta
        if symbol.wajib
    }
    waiting = chain.from_iterable(result.menunggu for result in results)
    assert {(item.fakta, item.baris) for item in waiting if engine.regulation.find_row(item.baris)} == needed


def test_the_samples_show_every_status_and_every_sop(engine: Engine, results: list[Result]) -> None:
    assert {result.status for result in results} == {
        "selesai", "menunggu", "gagal", "dibatalkan", "kembali", "ditolak",
    }  # fmt: skip
    assert {result.sop for result in results} == {sop for law in engine.regulations.values() for sop in law.sop}
