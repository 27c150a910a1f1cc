"""A changed unit is followed everywhere, or refused. An own procedure gets no warning that is meant for another."""

import pytest
from attrs import evolve

from pbj_rules import InputError, Office
from pbj_rules.cli.init import write_office
from pbj_rules.documents.checks.reading import read_checks
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.engine.language.doubts import find_mixed_units
from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.inputs import read_file
from pbj_rules.runtime.resources import samples_directory
from tests.journeys.calculating.offices import read_paper, write_files

RULES = {
    "aturan/kerja.yaml": """sejak: 2020-01-01
dasar_hukum: Perbup 2/2020
parameter:
  - {id: masa_sanggah_hari, nilai: 7, satuan: hari kerja}
  - {id: masa_audit_hari, nilai: 20, satuan: hari kerja}
""",
    "aturan/bulan.yaml": """sejak: 2030-01-01
dasar_hukum: Perbup 1/2030
parameter:
  - {id: masa_audit_hari, nilai: 2, satuan: bulan}
  - {id: jeda_pemutusan_hari, nilai: 10, satuan: hari kerja}
""",
    "aturan/uji.yaml": """dokumen: [{id: nota, judul: Nota, jenis: surat}]
sop:
  - sop: uji
    judul: Uji
    baris:
      - label: "1"
        kegiatan: Menghitung
        keputusan: [{id: hitung, cabang: [{nilai: ok, jika: selain itu, hasil: {r: paket.pagu}}]}]
        dokumen: [{id: nota}]
""",
    "naskah/nota.docx": "{{ hasil.r }}",
}


@pytest.fixture(scope="module")
def office(tmp_path_factory):
    folder = tmp_path_factory.mktemp("satuan") / "kantor"
    write_office(folder)
    return Office.open(write_files(folder, RULES))


def load_sample(name):
    return read_file(samples_directory() / f"mulai/{name}.yaml").plain()


def test_an_objection_period_in_working_days_reaches_its_date_its_check_and_its_sentence(office):
    case = load_sample("pemenang-oleh-pa")
    assert "sampai dengan tanggal 9 Juli 2020" in read_paper(office, case, "pengumuman-pemenang")
    case["isian"].setdefault("pengumuman-pemenang", {}).update(tanggal="2020-06-30", sanggah_akhir="2020-07-07")
    (finding,) = (found for found in office.check(case) if found.id == "masa-sanggah-kurang")
    assert "hanya 5 hari kerja" in finding.pesan
    assert "paling kurang 7 hari kerja" in finding.pesan


def test_an_audit_period_in_working_days_is_printed_as_such(office):
    assert "20 (dua puluh) hari kerja" in read_paper(office, load_sample("audit-30-hari"), "surat-info-akun")


def test_any_other_unit_is_refused_from_its_day_on(office):
    with pytest.raises(InputError) as refusal:
        office.evaluate(load_sample("audit-30-hari") | {"tanggal": "2030-02-01"})
    assert [(problem.kode, problem.line) for problem in refusal.value.problems] == [
        ("hitungan-tidak-jelas", 4),
        ("hitungan-tidak-jelas", 5),
    ]


def test_every_shipped_check_follows_the_periods_that_may_become_working_days():
    regulation = next(iter(shipped_regulations().values()))
    parameters = dict(regulation.parameter)
    for name, parameter in parameters.items():
        if parameter.type.unit in ("hari", "hari kalender") and not parameter.has_fixed_unit:
            parameters[name] = evolve(parameter, satuan="hari kerja")
    checks = read_checks(evolve(regulation, parameter=parameters), SHIPPED.fields, SHIPPED.definitions)
    trees = [tree for finding in checks.findings for tree in (finding.condition, *dict(finding.values).values())]
    assert [doubt for doubt in map(find_mixed_units, trees) if doubt] == []


def test_an_own_procedure_with_one_outcome_is_not_warned(office):
    package = {"jenis": "barang", "pagu": 200_000_000, "hps": 190_000_000}
    assert office.check({"kasus": "uji", "sop": "uji", "tanggal": "2026-09-01", "paket": package}) == ()
