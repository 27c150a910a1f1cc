"""`pbj batch` and `evaluate_batches` read a row alike, however the table is stored and split."""

import json
import random
from datetime import date, datetime
from pathlib import Path

import pyarrow as pa
import pytest
from pyarrow import dataset, parquet

from pbj_rules import InputError, Office
from pbj_rules.bulk import evaluate_batches, read_cases
from pbj_rules.bulk.mapping_checks import list_mapping_problems
from pbj_rules.bulk.unfinished import Unfinished
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from tests.bulk.layouts import (
    LAYOUTS,
    WITA,
    build_table,
    draw_cases,
    evaluate_alone,
    sort_results,
    split_table,
    write_folder,
)
from tests.support.batches import expect_status
from tests.support.office_fixtures import in_empty_folder  # noqa: F401
from tests.support.trials import subset

# Two bids: the tender fails under the Perbup, and goes on under national law or a quorum of two.
ROW = {
    "kasus": "a",
    "sop": "tender-seleksi",
    "tanggal": date(2023, 4, 1),
    "paket.jenis": "barang",
    "paket.pagu": 10**9,
    "fakta.perubahan_dokumen": "[]",
    "fakta.jumlah_penawaran": 2,
    "fakta.jumlah_penawaran_perpanjangan": 2,
}
HEAD = {"kasus": "a", "sop": "tender-seleksi", "tanggal": "2023-04-01"}
AUDIT = {"kasus": "a", "sop": "registrasi-auditor", "fakta.berkas_lengkap": True, "fakta.sudah_pelatihan": True}


def run_batch(source, *options, status=0):
    given = main(["batch", source, "--out", "hasil.jsonl", "--proses", "1", *options])
    lines = [json.loads(line) for line in Path("hasil.jsonl").read_text("utf-8").splitlines()] if not status else []
    assert given == (status or expect_status(lines))
    return lines


def run_arrow(batches, office=None, **options):
    answers = evaluate_batches(batches, office and Office.open(office), **options)
    return [json.loads(line) for answer in answers for line in answer["hasil"].to_pylist()]


def write_rows(file, *rows, **options):
    Path(file).parent.mkdir(parents=True, exist_ok=True)
    parquet.write_table(build_table(rows), file, **options)


@pytest.fixture(params=["pbj batch", "evaluate_batches"])
def run(request):
    """Evaluate rows by either route."""

    def run_rows(*rows, office=None, **options):
        if request.param == "evaluate_batches":
            return run_arrow(build_table(rows).to_batches(), office, **options)
        write_rows("kasus.parquet", *rows)
        flags = [word for name, value in options.items() for word in (f"--{name.replace('_', '-')}", value)]
        return run_batch("kasus.parquet", *flags, *(["--kantor", office] if office else []))

    return run_rows


def write_office(name, text):
    assert main(["init", "kantor"]) == 0
    Path("kantor", name).parent.mkdir(parents=True, exist_ok=True)
    Path("kantor", name).write_text(text, "utf-8")


def list_decisions(result):
    return {decision["id"]: decision["nilai"] for decision in result["keputusan"]}


@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize("seed", [1, *(pytest.param(seed, marks=pytest.mark.lama) for seed in range(2, 12))])
def test_both_routes_decide_as_each_case_does_alone(engine, layout, seed):
    rng = random.Random(seed)
    cases = draw_cases(engine, 40 if seed == 1 else 400, rng)
    alone = [evaluate_alone(engine, case) for case in cases]
    assert sum("status" in result for result in alone) > len(cases) / 2
    write_folder(Path("kasus"), cases, layout, rng)
    assert sort_results(map(json.dumps, run_batch("kasus"))) == alone
    table = build_table([LAYOUTS[layout](case) for case in cases])
    split = run_arrow(batch for part in split_table(table, 12, rng) for batch in part.to_batches())
    assert sort_results(map(json.dumps, split)) == alone
    assert split == run_arrow(table.to_batches())


@pytest.mark.parametrize(
    "row",
    [
        ROW | {"paket.pagu": 120},
        HEAD | {"Nilai Pagu": "120"},
        HEAD | {"paket": {"pagu": 120.5}},
        {"berkas": json.dumps(HEAD | {"paket": {"pagu": 120}})},
    ],
)
def test_a_budget_in_miliar_draws_a_warning(run, row):
    (result,) = run(row)
    assert ["di bawah Rp10.000" in warning for warning in result["peringatan"]] == [True]


@pytest.mark.parametrize("budget", [{"Pagu": "Rp120"}, {"Pagu (Rp miliar)": 120}, {"paket.pagu": 10_000}])
def test_a_budget_with_its_unit_draws_none(run, budget):
    assert run(HEAD | budget)[0]["peringatan"] == []


@pytest.mark.parametrize("names", ["berkas id", "id berkas", "berkas kasus", "sop tahun berkas", "catatan berkas"])
def test_the_json_column_is_found_by_its_content(run, names):
    cells = HEAD | {"berkas": json.dumps(HEAD), "id": 1, "tahun": 2023, "catatan": '{"oleh": "staf"}'}
    row = {name: cells[name] for name in names.split()}
    good, broken = run(row, row | {"berkas": "{"})
    assert (good["kasus"], good["status"]) == ("a", "menunggu")
    assert (broken["kesalahan"][0]["kode"], broken.get("kasus")) == ("tulisan-rusak", row.get("kasus"))


def test_a_column_beside_the_json_fills_a_gap_and_overrules_nothing(run):
    (result,) = run({"berkas": json.dumps(HEAD), "regulasi": "berlaku", "kasus": "b", "tanggal": "2023"})
    assert (result["kasus"], result["regulasi"]) == ("a", "perpres-12-2021")
    assert sum("menyebut nilai lain" in warning for warning in result["peringatan"]) == 2


def test_a_fact_beside_the_json_fills_a_gap(run):
    case = HEAD | {"fakta": {"perubahan_dokumen": []}}
    (result,) = run({"berkas": json.dumps(case), "kasus": "a", "fakta.jumlah_penawaran": 2})
    assert (list_decisions(result)["kuorum-penawaran"], result["peringatan"]) == ("kurang", [])


def test_json_beside_whole_flat_cases_is_only_their_origin(run):
    assert list_decisions(run(ROW | {"asal": json.dumps(HEAD)})[0]) == list_decisions(run(ROW)[0]) != {}


def test_a_heading_that_the_office_dismissed_draws_no_warning(run):
    write_office("impor.yaml", 'paket: {Keterangan: "-"}')
    assert run(ROW | {"keterangan": "x"}, office="kantor") == run(ROW, office="kantor")


def test_a_file_that_contradicts_its_partition_is_reported(capsys):
    write_rows("kasus/tanggal=2023-04-01/0.parquet", ROW)
    write_rows("kasus/tanggal=2025-05-02/0.parquet", ROW)
    first, second = run_batch("kasus")
    assert first == second
    (doubt,) = [line for line in capsys.readouterr().out.splitlines() if "diragukan" in line]
    assert "tanggal=2025-05-02/0.parquet" in doubt


def test_an_alias_beside_a_struct_only_fills_a_gap():
    row = HEAD | {"paket": {"perangkat_daerah": "Dinas Contoh"}, "satker": "1.02", "nilai_pagu": 10**9}
    ((case, notes),) = read_cases(build_table([row]).to_batches())
    assert case["paket"] == {"perangkat_daerah": "Dinas Contoh", "pagu": 10**9}
    assert ["paket.perangkat_daerah" in note for note in notes] == [True]


def test_underscores_and_the_headings_of_exports_are_read(run):
    renamed = {name.replace(".", "_"): value for name, value in ROW.items() if name != "paket.pagu"}
    assert run(renamed | {"nilai_pagu": 10**9}) == run(ROW)


def test_an_office_maps_its_headings_to_any_place(run):
    write_office("impor.yaml", "paket:\n  id_paket: kasus\n  tgl_mulai: tanggal\n  jml: fakta.jumlah_penawaran\n")
    own = {"kasus": "id_paket", "tanggal": "tgl_mulai", "fakta.jumlah_penawaran": "jml"}
    assert run({own.get(name, name): value for name, value in ROW.items()}, office="kantor") == run(
        ROW, office="kantor"
    )


@pytest.mark.parametrize(
    ("mapping", "said"),
    [
        ("paket: {jml: fakta.jumlah_penawran}", "mungkin maksudnya `fakta.jumlah_penawaran`"),
        ("paket: {anggaran: pgu}", "mungkin maksudnya `pagu`"),
        ("pakett: {anggaran: pagu}", "bagian `pakett` tidak dikenal"),
        ("penyedia: {id: kasus}", "menunjuk `kasus`"),
        ("rab: {biaya: harga}", "menunjuk `harga`"),
        ("masa: {hingga: batas_waktu_xyz}", "menunjuk `batas_waktu_xyz`"),
        ("daftar_hitam: {firma: perusahaan}", "menunjuk `perusahaan`"),
        ("isian.hps.rincian: {banyak: volum}", "mungkin maksudnya `volume`"),
    ],
)
def test_a_mapping_that_nothing_applies_is_refused(mapping, said):
    write_office("impor.yaml", mapping)
    assert [said in str(problem).lower() for problem in list_mapping_problems(get_parts(Office.open("kantor")))] == [
        True
    ]


@pytest.mark.lama
def test_pbj_check_accepts_every_shipped_mapping_and_refuses_a_wrong_one(capsys):
    shipped = (Path(__file__).parents[2] / "doc_templates/impor.yaml").read_text("utf-8")
    write_office("impor.yaml", shipped.replace("  Kode RUP: kode_rup", "  Kode RUP: kode_rupp"))
    assert main(["check", "--kantor", "kantor"]) != 0
    assert "".join(capsys.readouterr()).count("tidak dapat diisi") == 1


@pytest.mark.parametrize(
    ("neighbours", "taken", "end"), [([], "6 Januari", "2026-02-05"), (["6/25/2026"], "1 Juni", "2026-07-01")]
)
def test_a_date_with_two_meanings_says_which_was_taken(run, neighbours, taken, end):
    first, *others = run(*(AUDIT | {"tanggal": day} for day in ["6/1/2026", *neighbours]))
    assert end in json.dumps(first["keputusan"])
    assert [f"dibaca {taken} 2026" in warning for warning in first["peringatan"]] == [True]
    assert not any(other["peringatan"] for other in others)


@pytest.mark.parametrize("neighbour", ["25/6/2026", "6/25/2026"])
def test_a_stated_order_holds_beside_any_row(run, neighbour):
    first, _ = run(*(AUDIT | {"tanggal": day} for day in ("6/1/2026", neighbour)), urutan_tanggal="bulan/hari")
    assert "2026-07-01" in json.dumps(first["keputusan"])
    assert first["peringatan"] == []


@pytest.mark.parametrize("heading", ["Pagu (Rp miliar)", "paket.pagu"])
@pytest.mark.parametrize("cell", ["1.250", "1,250", "120.125", "850.000", "1.250 miliar", "1,250.5", "12,5"])
def test_no_neighbour_changes_an_amount_in_silence(heading, cell):
    readings = set()
    for neighbours in ([], ["1.000,5"], ["1,000.5"], ["1.000,5", "1,000.5"]):
        rows = build_table([HEAD | {heading: text} for text in (cell, *neighbours)])
        try:
            case, notes = next(read_cases(rows.to_batches()))
        except InputError:
            continue
        readings.add((case["paket"]["pagu"], any("dapat berarti dua" in note for note in notes)))
    assert len(readings) == 1 or all(is_warned for _, is_warned in readings)


@pytest.mark.parametrize(("sign", "holder"), [(",", "pa-kpa"), (".", "pokja")])
def test_a_stated_decimal_sign_decides(run, sign, holder):
    row = {name: value for name, value in ROW.items() if name != "paket.pagu" and "perpanjangan" not in name}
    (result,) = run(row | {"Pagu (Rp miliar)": "1.250", "fakta.jumlah_penawaran": 3}, desimal=sign)
    assert (list_decisions(result)["penetap-pemenang"], result["peringatan"]) == (holder, [])


@pytest.mark.parametrize("option", [{"desimal": ";"}, {"urutan_tanggal": "tahun"}])
def test_an_unknown_spelling_is_refused_once(option):
    with pytest.raises(InputError, match=next(iter(option))):
        run_arrow(build_table([ROW]).to_batches(), **option)


@pytest.mark.parametrize("is_nested", subset([False, True], slice(1)))
def test_a_midnight_that_spark_wrote_keeps_its_day(is_nested):
    amendment = "sejak: 2022-06-01\ndasar_hukum: Perbup 9/2022\nparameter: [{id: kuorum_penawaran, nilai: 2}]\n"
    write_office("aturan/kuorum.yaml", amendment)
    facts = {"perubahan_dokumen": [], "jumlah_penawaran": 2}
    case = HEAD | {"tanggal": datetime(2022, 6, 1, tzinfo=WITA), "fakta": facts}
    row = {"berkas": case} if is_nested else case
    write_rows("kasus.parquet", row, use_deprecated_int96_timestamps=True, store_schema=False)
    batches = list(dataset.dataset("kasus.parquet").to_batches())
    by_spark = [batch.replace_schema_metadata({"org.apache.spark.sql.parquet.row.metadata": "{}"}) for batch in batches]
    for results in (
        run_batch("kasus.parquet", "--kantor", "kantor"),
        run_arrow(batches, "kantor", int96=True),
        run_arrow(by_spark, "kantor"),
    ):
        assert list_decisions(results[0])["kuorum-penawaran"] == "terpenuhi"
    assert "int96=True" in run_arrow(batches, "kantor")[0]["peringatan"][-1]
    assert "int96" not in str(run_arrow(batches, "kantor", int96=False)[0]["peringatan"])


def test_a_folder_has_partitions_and_files_with_other_columns(capsys):
    write_rows("kasus/tahun=2023/a.parquet", ROW)
    write_rows("kasus/tahun=2023/b.parquet", ROW | {"kasus": "b", "regulasi": "berlaku"})
    write_rows("kasus/tahun=2024/regulasi=berlaku/000000_0", ROW | {"kasus": "c"})
    write_rows(
        "kasus/tahun=2025/kasus=d%2F1/regulasi=berlaku/0.parquet", {**ROW, "regulasi": "berlaku"} | {"kasus": "d"}
    )
    write_rows("kasus/tahun=2026/kasus=e%2F1/0.parquet", {name: ROW[name] for name in ROW if name != "kasus"})
    write_rows("kasus/_temporary/0/a.parquet", ROW)
    for name in ("_SUCCESS", ".a.parquet.crc", "_metadata", "catatan.json"):
        Path("kasus", name).write_text("{}", "utf-8")
    statuses = [(result["kasus"], result["status"]) for result in run_batch("kasus")]
    assert statuses == [("a", "gagal"), ("b", "menunggu"), ("c", "menunggu"), ("d", "menunggu"), ("e/1", "gagal")]
    said = capsys.readouterr().out
    assert "5 baris diambil, 0 dilewati, 0 ditolak" in said
    assert "tidak dibaca: catatan.json." in said


@pytest.mark.parametrize(("source", "file"), [("kasus.parquet",) * 2, ("kasus", "kasus/tahun=2023/0.parquet")])
def test_every_row_is_accounted_for(source, file, capsys):
    write_rows(file, ROW, dict.fromkeys(ROW), ROW | {"kasus": "c", "paket.pagu": -5}, dict.fromkeys(ROW))
    _, refusal = run_batch(source)
    (problem,) = refusal["kesalahan"]
    assert (refusal["kasus"], Path(problem["berkas"]), problem["baris_berkas"]) == ("c", Path(file), 3)
    assert "1 baris diambil, 2 dilewati, 1 ditolak" in capsys.readouterr().out


def test_a_text_table_and_json_lines_name_their_refused_cases(capsys):
    Path("k.csv").write_text("kasus,sop,tanggal\na,tender-seleksi,2023-04-01\n,,\nb,tender-seleksi,lusa\n", "utf-8")
    assert [result["kasus"] for result in run_batch("k.csv")] == ["a", "b"]
    assert "1 baris diambil, 1 dilewati, 1 ditolak" in capsys.readouterr().out
    Path("k.jsonl").write_text(f"{json.dumps(HEAD)}\n{json.dumps(HEAD | {'kasus': 'b', 'sop': 'x'})}\n", "utf-8")
    assert [result["kasus"] for result in run_batch("k.jsonl")] == ["a", "b"]


def test_a_row_whose_name_reads_like_a_total_is_a_case(run):
    assert [result["kasus"] for result in run(ROW, {"kasus": "Jumlah", "paket.pagu": 10**9})] == ["a", "Jumlah"]


def test_a_value_in_a_misspelt_column_refuses_its_row(run):
    decided, refused = run(ROW, ROW | {"regulsi": "berlaku"})
    assert decided["status"] == "gagal"
    (problem,) = refused["kesalahan"]
    assert "regulsi" in json.dumps(problem)
    assert "regulasi" in problem["perbaikan"]


@pytest.mark.parametrize(
    ("name", "said"),
    [("_SUCCESS", "tidak ada satu kasus pun"), ("rusak.parquet", "rusak.parquet"), ("_delta_log/0.json", "Delta")],
)
def test_a_folder_without_readable_cases_fails(name, said, capsys):
    Path("kasus", name).parent.mkdir(parents=True)
    Path("kasus", name).touch()
    parquet.write_table(build_table([ROW])[:0], "kasus/0.parquet")
    run_batch("kasus", status=2)
    assert said in capsys.readouterr().err
    assert not Path("hasil.jsonl").exists()


def test_a_killed_run_on_a_folder_continues(engine, monkeypatch, capsys):
    rng = random.Random(3)
    write_folder(Path("kasus"), draw_cases(engine, 30, rng), "json", rng)
    whole = run_batch("kasus")
    account = capsys.readouterr().out
    add = Unfinished.add

    def add_some(file, lines):
        add(file, lines[:17])
        raise KeyboardInterrupt

    with monkeypatch.context() as patch:
        patch.setattr(Unfinished, "add", add_some)
        assert main(["batch", "kasus", "--out", "hasil.jsonl", "--proses", "1"]) != 0
    assert "17 kasus sudah selesai" in capsys.readouterr().err
    assert run_batch("kasus") == whole
    assert capsys.readouterr().out == account


def test_an_empty_batch_has_an_empty_answer():
    assert run_arrow([pa.RecordBatch.from_pylist([], build_table([ROW]).schema)]) == []
