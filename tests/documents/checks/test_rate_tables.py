"""Papers and checks read each rate from the same dated table."""

import pytest

from pbj_rules import Office, RuleError
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from tests.documents.checks.law_cases import list_findings, load_case, open_form
from tests.documents.checks.packages import changed
from tests.documents.reading_word import whole_text


def open_office(folder, part, table, rows):
    assert main(["init", str(folder)]) == 0
    (folder / "isian" / "bagian").mkdir(parents=True, exist_ok=True)
    (folder / "isian" / "bagian" / f"{part}.yaml").write_text(
        f"turunan:\n  {table}:\n    tabel:\n      baris: [{rows}]"
    )
    return Office.open(folder)


def test_new_guarantee_rate_reaches_paper_and_check(tmp_path):
    rows = (
        "{bila: {hari_akun: {sejak: 2026-12-01}}, maka: {persen: '7,5', ambang: 80}}, {maka: {persen: 5, ambang: 80}}"
    )
    office = open_office(tmp_path / "kantor", "jaminan", "aturan_jaminan", rows)
    for day, price, due in (
        ("2026-11-30", 800_000_000, "Rp40.000.000"),
        ("2026-12-01", 800_000_000, "Rp60.000.000"),
        ("2026-12-01", 799_999_999, "Rp75.000.000"),
    ):
        case = {
            "kasus": "uji",
            "sop": "kontrak-nasional",
            "tanggal": day,
            "paket": {"metode": "tender-cepat", "jenis": "barang", "pagu": 10**9, "hps": 10**9},
            "penyedia": [{"nama": "PT Contoh", "penawaran": {"harga": price}}],
            "fakta": {"hasil_disetujui": True},
        }
        assert due in whole_text(office.render(case, only=["sppbj"])[0].content)
        findings = office.prepare(case | {"isian": {"sppbj": {"jaminan_nilai": 1000}}}).findings
        assert due in next(one.pesan for one in findings if one.id == "jaminan-pelaksanaan-kurang")


def test_hps_check_reads_the_ppn_table(tmp_path):
    office = open_office(tmp_path / "kantor", "tarif-ppn", "aturan_ppn", "{maka: {persen: 8, sumber: a, kepastian: b}}")
    findings = office.prepare(changed("jalan", {"isian.hps.ppn": 900_000_000}).to_dict()).findings
    assert "lebih dari 8% x" in next(one.pesan for one in findings if one.id == "hps-ppn-lebih")


def test_table_with_other_conditions_is_refused(tmp_path):
    rows = "{bila: {jenis_paket: barang}, maka: {persen: 5, ambang: 80}}"
    office = open_office(tmp_path / "kantor", "jaminan", "aturan_jaminan", rows)
    with pytest.raises(RuleError, match="syaratnya hanya `sejak`"):
        get_parts(office).checks(office.engine.regulation).prepare()


@pytest.mark.parametrize(
    ("day", "hps_day", "contract_day", "ppn"),
    [
        ("2022-03-01", "2022-03-31", "2022-05-10", 10_000_000),
        ("2022-05-10", "2022-03-31", None, 10_000_000),
        ("2022-03-01", "2022-04-01", None, 11_000_000),
        ("2022-03-01", None, "2022-05-10", 10_000_000),
    ],
)
def test_hps_and_its_check_take_the_rate_of_the_hps_date(day, hps_day, contract_day, ppn):
    values = {
        "tanggal": day,
        "paket.pagu": 120_000_000,
        "isian.hps.rincian": [{"uraian": "Meja", "volume": "1 unit", "harga_satuan": 100_000_000}],
        "isian.hps.tanggal": hps_day,
        "isian.kontrak.tanggal": contract_day,
    }
    values = {place: value for place, value in values.items() if value}
    assert open_form(load_case(35, values), "hps").values["isian.hps.ppn"].value == ppn
    assert list_findings(load_case(35, values), "hps-ppn") == set()
    too_much = load_case(35, values | {"isian.hps.ppn": ppn + 1_000_000})
    assert list_findings(too_much, "hps-ppn") == {("hps-ppn-lebih", "salah")}
