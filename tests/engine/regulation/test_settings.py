"""An office's dated changes, and the unaltered national law that they are compared with."""

import shutil
from datetime import date
from io import BytesIO
from pathlib import Path

import pytest
from attrs import evolve
from docx import Document

from pbj_rules import Engine, Offices, RuleError
from pbj_rules.bulk.walk_cache import WalkCache
from pbj_rules.engine.analysis.office_conflicts import find_office_conflicts
from pbj_rules.engine.explanation.cases import CaseTeller
from pbj_rules.engine.explanation.dated_amendments import list_amendments
from pbj_rules.office.model import get_parts
from pbj_rules.office.pinned import PinnedOffice
from pbj_rules.runtime.resources import DEFAULT_REGULATION, cases_in, samples_directory
from tests.engine.regulation.dated_changes import BASIS, TERMS, branches, open_office, tender
from tests.support.internals import get_view
from tests.support.trials import subset

LAWS = [DEFAULT_REGULATION, "berlaku"]


def quorum(result):
    return next(one for one in result.keputusan if one.id == "kuorum-penawaran")


@pytest.fixture(scope="module")
def dated(tmp_path_factory):
    return open_office(
        tmp_path_factory.mktemp("kantor"),
        parameter=f"""parameter:
- {{id: kuorum_penawaran, nilai: 4, sejak: 1 Juli 2028}}
- {{id: kuorum_penawaran, nilai: 2, {TERMS}}}
- {{id: batas_pengadaan_langsung, nilai: "Rp50.000.000,00", {TERMS}}}
- {{id: batas_langsung_konstruksi, nilai: 500000000, {TERMS}}}
""",
        pemeriksaan=f"pemeriksaan: [{{id: hps-melebihi-pagu, tingkat: periksa, {TERMS}}}]",
        tender=branches(
            "aturan: kuorum-penawaran-terpenuhi, jika: jumlah_penawaran > kuorum_penawaran, sejak: 2028-07-01",
            "aturan: kuorum-penawaran-kurang, jika: jumlah_penawaran <= kuorum_penawaran, sejak: 2028-07-01",
        ),
    )


@pytest.fixture(scope="module")
def undated(tmp_path_factory):
    return open_office(tmp_path_factory.mktemp("kantor"), parameter="parameter: [{id: kuorum_penawaran, nilai: 2}]")


@pytest.mark.parametrize("law", subset(LAWS, slice(1)))
def test_the_case_date_chooses_the_rules(dated, engine, law):
    parts = get_parts(dated)
    pinned = PinnedOffice.of(parts, parts.snapshot)
    versions, walks = set(), WalkCache(dated.engine)
    plain = Engine.of(parts.library, "plain")
    for day, least in {"2027-01-01": 2, "2028-07-01": 5, "2028-06-30": 2}.items():
        for bids, value in {least - 1: "kurang", least: "terpenuhi"}.items():
            case = dated.engine.read(tender(day, bids, law))
            result = dated.engine.evaluate(case)
            assert (quorum(result).nilai, quorum(result).dasar) == (value, "setelan-lokal")
            assert result == pinned.engine.evaluate(case) == walks.evaluate(case)[0].result
            assert result.keputusan == plain.evaluate(case).keputusan
            versions.add(result.versi.aturan)
    before = dated.engine.evaluate(tender("2026-12-31", 2, law))
    assert before == engine.evaluate(tender("2026-12-31", 2, law))
    assert len(versions | {before.versi.aturan}) == 3


@pytest.mark.parametrize("law", LAWS)
def test_a_setting_cites_its_own_basis(dated, law):
    prepared = dated.prepare(tender("2027-01-01", 1, law))
    decided = [one for one in prepared.result.keputusan if one.parameter]
    assert [one.sumber.pasal for one in decided] == [BASIS, BASIS]
    for decision in decided:
        told = str(CaseTeller(get_view(prepared).regulation).decision(decision))
        assert BASIS in told
        assert "Pasal 51" not in told
        assert "tidak ada peserta" not in told


@pytest.mark.parametrize("law", LAWS)
@pytest.mark.parametrize("by_case", [False, True])
def test_a_setting_does_not_alter_national_law(undated, engine, law, by_case):
    own = engine if by_case else undated.engine
    case = tender("2022-07-04", 1, law, parameter={"kuorum_penawaran": 2} if by_case else {})
    result = own.evaluate(case, perbedaan=True)
    (found,) = (one for one in result.perbedaan if one.keputusan == "kuorum-penawaran")
    assert (quorum(result).dasar, found.nilai, found.nilai_berlaku) == ("setelan-lokal", "kurang", "terpenuhi")
    assert found.pasal.startswith("Pasal 51 ayat (2) huruf b")
    assert "Pasal 51" not in str([one for one in result.to_dict()["keputusan"] if one["parameter"]])


@pytest.mark.parametrize("law", LAWS)
@pytest.mark.parametrize("parameter", [{}, {"kuorum_penawaran": 6}])
@pytest.mark.parametrize("day", ["2027-01-01", "2028-07-01"])
def test_quotations_stay_verbatim_under_a_setting(dated, engine, law, parameter, day):
    rows = (row for one in engine.regulations.values() for row in one.rows())
    shipped = {one.kutipan for row in rows for one in row.citations}
    decided = dated.engine.evaluate(tender(day, 1, law, parameter=parameter)).keputusan
    assert {one.kutipan for one in decided} <= shipped
    assert {one.sumber.regulasi for one in decided if one.parameter} == {"kasus" if parameter else "kantor"}


def test_national_law_does_not_differ_from_itself(engine):
    for file in cases_in(samples_directory()):
        case = evolve(engine.read(file), regulasi="berlaku", parameter={"masa_audit_hari": 30})
        assert engine.evaluate(case, perbedaan=True).perbedaan == (), file


@pytest.mark.parametrize("law", LAWS)
def test_dated_check_level(dated, law):
    cases = (tender(day, 3, law, hps=950_000_000) for day in ("2026-12-31", "2027-01-01"))
    before, after = (one for case in cases for one in dated.check(case) if one.id == "hps-melebihi-pagu")
    assert (before.tingkat, after.tingkat) == ("salah", "periksa")
    assert BASIS in after.dasar[-1].sumber


@pytest.mark.parametrize("law", LAWS)
def test_dated_national_limit(dated, law):
    def plan(day, kind, value):
        package = {"jenis": kind, "pagu": value, "hps": value, "metode": "pengadaan-langsung"}
        return dated.evaluate(
            {"kasus": "x", "sop": "penentuan-metode", "tanggal": day, "regulasi": law, "paket": package}
        )

    assert plan("2026-12-31", "barang", 60_000_000).keputusan[0].nilai == "sesuai"
    lowered, raised = plan("2027-01-01", "barang", 60_000_000), plan("2027-01-01", "konstruksi", 450_000_000)
    assert [one.perbedaan[0].nilai_berlaku for one in (lowered, raised)] == ["sesuai", "tidak-sesuai"]
    (finding,) = (one for one in lowered.pemeriksaan if one.id == "pengadaan-langsung-di-atas-batas")
    assert "Rp50.000.000" in finding.pesan
    assert BASIS in str(finding.dasar)
    assert "200.000.000" not in str(finding.dasar)


def test_a_change_applies_under_the_laws_that_have_its_branch(tmp_path, engine):
    national = engine.regulations["perpres-16-2018"]
    row = national.row("penentuan-metode/2")
    decision = row.keputusan[0]
    entry = f"aturan: {decision.cabang[0].aturan}, status: gagal, {TERMS}"
    office = open_office(tmp_path, a=branches(entry, sop=row.sop, row=row.label, decision=decision.id))
    library = get_parts(office).library.on(date.max)
    assert library[national.id].row(row.id).keputusan[0].cabang[0].status == "gagal"
    assert library[DEFAULT_REGULATION].find_row(row.id) is None


def test_a_whole_regulation_can_date_a_change(tmp_path):
    shutil.copytree(Path(__file__).parents[3] / "docs/contoh/kecamatan-misal/aturan", tmp_path / "aturan")
    first = "{id: batas, judul: Batas, nilai: 3, tipe: jumlah, kutipan: tiga}"
    file = tmp_path / "aturan/parameter.yaml"
    text = file.read_text() if file.exists() else "parameter:\n"
    engine = open_office(tmp_path, parameter=f"{text}  - {first}\n  - {{id: batas, nilai: 5, {TERMS}}}\n").engine
    assert [engine.on(date(year, 1, 1)).regulation.parameter["batas"].nilai for year in (2026, 2027)] == [3, 5]
    edited = open_office(tmp_path, parameter=file.read_text().replace("nilai: 5, sejak", "nilai: 6, sejak"))
    assert edited.engine.on(date.max).regulation.parameter["batas"].nilai == 6


def test_a_served_office_keeps_the_files_that_it_opened(tmp_path):
    open_office(tmp_path, parameter=ENTRY % f"nilai: 2, {TERMS}")
    office = Offices(tmp_path.parent)[tmp_path.name]
    open_office(tmp_path, parameter="rusak: [")
    assert quorum(office.engine.evaluate(tender("2027-01-01", 1, "berlaku"))).parameter == {"kuorum_penawaran": 2}


ENTRY = "parameter:\n- {id: kuorum_penawaran, %s}\n"
RIGHT = "`- {id: kuorum_penawaran, nilai: 1}`"


@pytest.mark.parametrize(
    ("name", "text", "line", "said"),
    [
        ("parameter", "kuorum_penawaran: 1", 1, RIGHT),
        ("kuorum", "kuorum_penawaran: 1", 1, RIGHT),
        ("parameter", "parameter:\n  kuorum_penawaran: 1", 2, RIGHT),
        ("parameter", "parameter:\n- kuorum_penawaran: 1", 2, RIGHT),
        ("parameter", "batas_pengadaan_langsung: Rp1.000,00", 1, 'nilai: "Rp1.000,00"}'),
        ("parameter", ENTRY % "nilai: Rp5.000.000.000,00", 2, 'tanda kutip: "Rp5.000.000.000,00"'),
        ("parameter", ENTRY % "nilai: Rp5.000,-, sejak: 2027-01-01", 2, "koma dalam `Rp5.000,-`"),
        ("parameter", ENTRY % "nilai: 1,5 miliar", 2, "koma dalam `1,5 miliar`"),
        ("parameter", ENTRY % "nilai: 2, dasar_hukum: Perbup 5, Pasal 3", 2, "koma"),
        ("parameter", ENTRY % "nilai: banyak", 2, "parameter[1].nilai"),
        ("parameter", ENTRY % "nilai: 0, sejak: 2099-01-01", 2, "parameter[1].nilai"),
        ("parameter", ENTRY % "nilai: 2, sejak: 2027-02-30", 2, "parameter[1].sejak"),
        ("parameter", ENTRY % "nilai: 2, mulai: 2027-01-01", 2, "`sejak:`"),
        ("parameter", ENTRY % "nilai: 2, dasar: Perbup 5/2026", 2, 'dasar_hukum: "Perbup 5/2026"'),
        ("parameter", ENTRY % TERMS, 2, "tidak mengubah apa pun"),
        ("parameter", ENTRY % f"nilai: 2, {TERMS}" + f"- {{id: kuorum_penawaran, nilai: 1, {TERMS}}}", 3, "dua kali"),
        ("parameter", "sejak: 2027-01-01\n" + ENTRY % "nilai: 2", 1, "Tambahkan `dasar_hukum:`"),
        ("tender", branches(f"aturan: kuorum-penawaran-kurang, jika: jumlah < 2, {TERMS}"), 7, "cabang[1].jika"),
        ("tender", branches(f"aturan: kuorum-penawaran-kurang, jika: x, {TERMS}", row="9"), 5, "tidak ada"),
    ],
)
def test_errors_show_the_right_lines(tmp_path, name, text, line, said):
    with pytest.raises(RuleError) as raised:
        _ = open_office(tmp_path, **{name: text}).engine
    (problem,) = raised.value.problems
    assert (Path(problem.file).stem, problem.line) == (name, line)
    assert said in str(problem)


def test_conflicts_with_national_law(dated):
    found = find_office_conflicts(get_parts(dated).library)
    numbers = {(one.setelan.id, one.kantor, one.nasional) for one in found if one.setelan.jenis == "parameter"}
    assert numbers == {
        ("kuorum_penawaran", "2 penawaran", "1 penawaran"),
        ("kuorum_penawaran", "4 penawaran", "1 penawaran"),
        ("batas_langsung_barang", "Rp50.000.000,00", "Rp200.000.000,00"),
        ("batas_langsung_konsultansi", "Rp50.000.000,00", "Rp100.000.000,00"),
        ("batas_langsung_konstruksi", "Rp500.000.000,00", "Rp400.000.000,00"),
    }
    others = {one.setelan.id for one in found if one.setelan.jenis != "parameter"}
    assert others == {"hps-melebihi-pagu", "kuorum-penawaran-terpenuhi", "kuorum-penawaran-kurang"}
    assert f"{BASIS}, tetapi 1 penawaran menurut Pasal 51 ayat (2) huruf b" in str(found[0])


def test_amendments_name_each_change_once(dated):
    found = list_amendments(get_parts(dated).library.national, get_parts(dated).library)
    assert sorted((one.hal[-4:], one.id) for one in found) == [
        ("2027", "batas_langsung_barang"),
        ("2027", "batas_langsung_konstruksi"),
        ("2027", "batas_langsung_konsultansi"),
        ("2027", "hps-melebihi-pagu"),
        ("2027", "kuorum_penawaran"),
        ("2028", "kuorum-penawaran-kurang"),
        ("2028", "kuorum-penawaran-terpenuhi"),
        ("2028", "kuorum_penawaran"),
    ]
    assert all(BASIS in str(one.sebab[0]) for one in found if one.hal.endswith("2027"))


def test_a_setting_marks_only_the_decisions_that_used_it(tmp_path, engine):
    own = open_office(
        tmp_path, parameter='parameter: [{id: ambang_pa_konsultansi, nilai: "Rp5.000.000.000,00"}]'
    ).engine
    goods = tender("2027-01-01", 3)
    assert own.evaluate(goods).keputusan == engine.evaluate(goods).keputusan
    result = own.evaluate(goods | {"paket": {"jenis": "konsultansi", "pagu": 6_000_000_000}})
    (decided,) = (one for one in result.keputusan if one.dasar == "setelan-lokal")
    assert decided.parameter == {"ambang_pa_konsultansi": 5_000_000_000}


def test_a_paper_prints_the_basis_of_its_number(dated):
    def read(day):
        (paper,) = dated.render(tender(day, 3), only=["ba-evaluasi"])
        return " ".join(one.text for one in Document(BytesIO(paper.content)).paragraphs)

    assert "paling sedikit 3 (tiga) penawaran, dan" in read("2026-12-31")
    assert f"paling sedikit 2 (dua) penawaran menurut {BASIS}, dan" in read("2027-01-01")
