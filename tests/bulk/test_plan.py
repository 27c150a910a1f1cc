"""`pbj batch --sop penentuan-metode`: a year's plan."""

import json
from decimal import Decimal
from random import Random
from zipfile import ZipFile

import pytest
from openpyxl import load_workbook

from pbj_rules.bulk.plan_ledger import PlanLedger
from pbj_rules.bulk.plan_rules import load_plan_rules
from pbj_rules.bulk.walk_cache import WalkCache
from pbj_rules.cli.main import main
from pbj_rules.engine.regulation.grounds import read_national_laws
from pbj_rules.office.model import Office
from pbj_rules.runtime.resources import rules_directory, samples_directory
from tests.support.office_fixtures import example_as_shipped  # noqa: F401

SAMPLE = (samples_directory() / "proses-utama/ekspor/sirup.csv").read_text("utf-8")
HEAD = "Kode RUP,Nama Paket,Pagu,MAK,Jenis Pengadaan,Metode\n"
OPTIONS = ("--sop", "penentuan-metode", "--proses", "1")


@pytest.fixture
def check(tmp_path, monkeypatch, shipped):
    monkeypatch.setattr(Office, "open", lambda *_, **__: shipped)
    monkeypatch.chdir(tmp_path)

    def check(text, out="hasil.xlsx", day="2026-02-03", name="rup.csv", status=0, has_refused_row=False):
        if text is not None:
            (tmp_path / name).write_text(text, "utf-8")
        assert main(["batch", name, *OPTIONS, "--tanggal", day, "--out", out]) == (2 if has_refused_row else status)
        return None if status else load_workbook(out.replace(".jsonl", "-rencana.xlsx"))

    return check


def codes(sheet):
    return sorted(int(row[2]) % 100 for row in list(sheet.values)[1:])


def table(*rows):
    return HEAD + "".join(f"{row},Barang,Pengadaan Langsung\n" for row in rows)


def test_every_row_is_accounted_for(check, tmp_path, capsys):
    book = check(SAMPLE, "rup.jsonl")
    assert {sheet.title: codes(sheet) for sheet in book.worksheets[2:]} == {
        "Tidak sesuai": [1],
        "Pertanyaan pemecahan": [2, 3],
        "Belum dapat dinilai": [8, 9, 10],
        "Tidak dicakup": [6],
        "Sesuai dengan catatan": [7, 12],
    }
    assert [row[3:] for row in book["Per perangkat daerah"].values][1:] == [(5, 0, 1, 3, 0), (2, 1, 0, 0, 1)]
    assert book["Tidak sesuai"]["I2"].value == 200_000_000
    assert "Pasal 38 ayat (3)" in book["Tidak sesuai"]["K2"].value
    shown = capsys.readouterr().out
    for text in (
        "12 baris diambil, 1 dilewati",
        "Pagu bukan HPS",
        "terpisah?",
        "Pasal 20",
        "“Belum Ditentukan”",
        "Pagu 0",
    ):
        assert text in shown
    lines = list(map(json.loads, (tmp_path / "rup.jsonl").read_text("utf-8").splitlines()))
    assert len(lines) == 12
    assert [one["nilai"] for one in lines[4]["keputusan"][:3]] == ["sesuai", "penyelenggara-swakelola", "tanpa-kontrak"]


def test_limits_follow_the_date(check):
    assert codes(check(SAMPLE, day="2025-02-03")["Tidak sesuai"]) == [1, 11]


@pytest.mark.parametrize(
    ("rows", "asked"),
    [
        (("1,Meja,100000000,5.1.02", "2,Kursi,100000001,5.1.02."), [1, 2]),
        (("1,Meja,100000000,5.1.02", "2,Kursi,100000000,5.1.02"), []),
        (("1,Meja,150000000,5.1.02", "2,Meja,150000000,5.1.03"), []),
        (("1,Meja,150000000,5.1.02", "1,Meja,150000000,5.1.02"), []),
        (("1,Meja 1,150000000,", "2,Meja 2,150000000,"), [1, 2]),
        (("1,Lampu RT 1,150000000,", "2,Lampu RT 2,150000000,"), []),
    ],
)
def test_splitting_is_asked_only_above_the_limit(check, rows, asked):
    assert codes(check(table(*rows))["Pertanyaan pemecahan"]) == asked


def test_unreadable_row_is_listed(check):
    book = check(table("1,Kursi,900000000,", "2,Meja,banyak,"), has_refused_row=True)
    assert "banyak" in book["Belum dapat dinilai"]["J2"].value


def test_case_files_are_judged_too_and_text_stays_text(check):
    case = {"kasus": "a", "paket": {"nama": "=1+1", "jenis": "barang", "metode": "seleksi", "pagu": 5}}
    cell = check(json.dumps(case) + "\n{\n", name="rup.jsonl", has_refused_row=True)["Tidak sesuai"]["D2"]
    assert (cell.value, cell.data_type) == ("=1+1", "s")


def test_input_is_never_replaced(check, tmp_path):
    check(SAMPLE, "a.jsonl", name="a-rencana.xlsx", status=2)
    assert (tmp_path / "a-rencana.xlsx").read_text("utf-8") == SAMPLE


def test_stopped_run_is_continued_with_whole_sums(check, tmp_path, monkeypatch):
    def stop(*_):
        raise KeyboardInterrupt

    with monkeypatch.context() as patch:
        patch.setattr(PlanLedger, "add", stop)
        check(table(*(f"{code},Meja,2000000," for code in range(1, 151))), "a.jsonl", status=1)
    assert list(tmp_path.glob("*.sebagian"))
    assert len(codes(check(None, "a.jsonl")["Pertanyaan pemecahan"])) == 150
    assert len((tmp_path / "a.jsonl").read_bytes().splitlines()) == 150


@pytest.mark.parametrize("cases", [300, pytest.param(10_000, marks=pytest.mark.lama)])
def test_cached_walks_give_the_bytes_of_the_engine(shipped, cases):
    engine, random, hits = shipped.engine, Random(1), 0
    cache = WalkCache(engine)
    for number in range(cases):
        if number % 10 == 0:
            choices = {key: random.choice(engine.regulation.fakta[f"paket.{key}"].nilai) for key in ("jenis", "metode")}
            limits = {key: random.choice([10, 50, 100, 200, 400, 10_000]) * 10**6 for key in ("pagu", "hps")}
            head = {"sop": "penentuan-metode", "tanggal": random.choice(["2025-02-03", "2026-02-03"])}
        amounts = {key: limit + random.choice([-7, 0, Decimal("0.50"), 1]) for key, limit in limits.items()}
        package = {key: value for key, value in (choices | amounts).items() if random.random() < 0.92}
        case = engine.read({"kasus": f'"paket.pagu": {number} é\\', "paket": package, **head})
        walk, values = cache.evaluate(case)
        assert walk.format_line(values) == engine.evaluate(case).to_json()
        hits += walk.result.kasus != case.kasus
    assert hits > cases / 4


def test_quotation_is_in_every_text_of_its_article():
    cited = load_plan_rules().pemecahan
    laws = [law for _, law in read_national_laws(rules_directory()) if law.has(cited.tempat) and not law.pedoman]
    assert {law.holds(cited.tempat, cited.kutipan) for law in laws} == {True}


@pytest.mark.parametrize(("extra", "status"), [("", 0), ('<c t="s"><v>0</v></c>', 2)])
def test_export_may_lack_shared_strings_that_it_does_not_use(check, tmp_path, extra, status):
    lines = [
        "kd_rup,nama_satker,nama_paket,pagu,metode_pengadaan,jenis_pengadaan",
        "1,Dinas Contoh,Meja,200000000,Pengadaan Langsung,Barang",
        "2,Dinas Contoh,Kursi,200000001,Pengadaan Langsung,Barang;Barang",
    ]
    cells = ("".join(f'<c t="inlineStr"><is><t>{one}</t></is></c>' for one in line.split(",")) for line in lines)
    rows = "".join(f"<row>{row}{extra}</row>" for row in cells)
    links = (f'<Relationship Id="{one}" Type="/{one}" Target="{one}.xml"/>' for one in ("worksheet", "sharedStrings"))
    with ZipFile(tmp_path / "rup.xlsx", "w") as archive:
        sheets = '<sheets><sheet name="RUP" r:id="worksheet"/></sheets>'
        archive.writestr("xl/workbook.xml", f'<workbook xmlns:r="urn:r">{sheets}</workbook>')
        archive.writestr("xl/_rels/workbook.xml.rels", f"<Relationships>{''.join(links)}</Relationships>")
        archive.writestr("xl/worksheet.xml", f"<worksheet><sheetData>{rows}</sheetData></worksheet>")
    book = check(None, name="rup.xlsx", status=status)
    assert status or codes(book["Tidak sesuai"]) == [2]


def test_export_without_headings_is_refused(check, capsys):
    check("".join(f"2025,Dinas Contoh,{n},Meja {n},{n}000,Tender,Barang,Penyedia\n" for n in (71, 72, 73)), status=2)
    assert "berisi data, bukan judul kolom" in capsys.readouterr().err
