"""Values arrive as the host application means them."""

import enum
import json
from collections import UserString
from datetime import UTC, date, datetime, timedelta, timezone
from decimal import Decimal
from uuid import UUID

import jsonschema_rs
import pyarrow as pa
import pytest
from django.db import models
from django.utils.functional import lazystr
from django.utils.safestring import mark_safe

from pbj_rules import Engine, InputError, Office, with_values
from pbj_rules.bulk import evaluate_batches
from pbj_rules.office.edit_cache import EditCache
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import samples_directory
from tests.documents.reading_word import whole_text
from tests.support.frozen_regulation import FROZEN
from tests.support.office_fixtures import example_as_office  # noqa: F401
from tests.support.yaml_files import load_yaml

HEAD = {"kasus": "a", "sop": "tender-seleksi", "tanggal": "2020-04-01"}
MIDNIGHT = "2025-04-29T16:00:00.000000Z"  # 30 April in Balangan, as Laravel writes it
DIRECT = {"jenis": "konstruksi", "metode": "pengadaan-langsung", "pagu": 300_000_000}
PLAN = {"kasus": "a", "sop": "penentuan-metode", "regulasi": "berlaku", "paket": DIRECT}
PROFILE = "kantor: {nama: K, tempat: T, laman_spse: x}\nkop: {nama: K}\n"
Mixed = enum.Enum("Mixed", {"A": "APBD"}, type=str)
Plain = enum.Enum("Plain", {"A": "APBD"})


class Choices(models.TextChoices):
    A = "APBD", "Anggaran daerah"


@pytest.fixture(scope="module")
def schema(office):
    return jsonschema_rs.validator_for(office.engine.schema(), validate_formats=True)


@pytest.fixture(scope="module")
def bare():
    return Engine.default()


def run_arrow(columns, office=None):
    (batch,) = evaluate_batches([pa.RecordBatch.from_pylist([columns])], office)
    return json.loads(batch["hasil"][0].as_py())


@pytest.mark.parametrize(
    "value",
    [
        Mixed.A,
        Plain.A,
        enum.StrEnum("S", {"A": "APBD"}).A,
        Choices.A,
        lazystr("APBD"),
        mark_safe("APBD"),
        UserString("APBD"),
    ],
    ids=lambda value: type(value).__name__,
)
def test_text_is_its_value(office, value):
    read = office.engine.read(with_values(HEAD, {"paket.sumber_dana": value})).paket["sumber_dana"]
    assert (read, type(read)) == ("APBD", str)


def test_enum_keys_numbers_and_primary_keys(office):
    key, count = enum.Enum("Key", {"A": "jumlah_penawaran"}, type=str).A, enum.IntEnum("Count", {"A": 4}).A
    case = office.engine.read(HEAD | {"kasus": UUID(int=1), "fakta": {key: count}})
    assert (case.kasus, repr(case.fakta)) == (str(UUID(int=1)), "{'jumlah_penawaran': (4,)}")


def test_database_row_as_it_is(office):
    row = {"nama": "Ambulans", "lokasi": "", "pagu": Decimal("2400000000.50"), "hps": None, "jenis": "barang"}
    case = office.engine.read({"kasus": 1, "sop": "tender-seleksi", "tanggal": date(2020, 7, 6), "paket": row})
    assert case.to_dict()["paket"] == {"nama": "Ambulans", "jenis": "barang", "pagu": "2400000000.50"}


def test_numpy_and_pandas(office):
    pd, np = pytest.importorskip("pandas"), pytest.importorskip("numpy")
    package = {"pagu": np.int64(7), "hps": np.float32(0.1), "tahun_jamak": np.True_, "nama": np.str_("N")}
    package |= {"lokasi": pd.NA, "kegiatan": np.float64("nan"), "kode_rup": pd.NaT, "metode": np.datetime64("NaT", "s")}
    for day in (np.datetime64("2025-04-30T01:00", "ns"), np.datetime64("2025-04-30"), pd.Timestamp(MIDNIGHT)):
        case = office.engine.read(HEAD | {"tanggal": day, "paket": package, "fakta": {"ada_sanggah": np.array([1, 0])}})
        assert (case.tanggal, case.fakta) == (date(2025, 4, 30), {"ada_sanggah": (True, False)})
        assert case.paket == {"nama": "N", "pagu": 7, "hps": Decimal("0.10"), "tahun_jamak": True}


@pytest.mark.parametrize(
    ("value", "meant"), [(1, True), ("1", True), ("on", True), (1.0, True), (0, False), ("0", False), ("off", False)]
)
def test_yes_and_no(office, schema, value, meant):
    file = HEAD | {"fakta": {"ada_sanggah": value}}
    assert office.engine.read(file).fakta["ada_sanggah"][0] is meant
    assert schema.is_valid(file)
    answered = Engine.from_directory(FROZEN).answer(HEAD | {"sop": "laporan-pemilihan"}, "laporan_disetujui", value)
    assert answered.fakta == {"laporan_disetujui": (meant,)}


@pytest.mark.parametrize("blank", [None, ""])
def test_blank_is_absent(office, schema, blank):
    row = {"uraian": "Kursi", "volume": blank}
    file = HEAD | {
        "regulasi": blank, "parameter": {"kuorum_lulus": blank}, "daftar_hitam": blank, "alasan": blank,
        "paket": {"hps": blank, "lokasi": blank, "jenis": blank, "tahun_jamak": blank},
        "pejabat": {"ppk": blank, "pokja": [blank]}, "penyedia": [blank, {"nama": "A", "npwp": blank, "wakil": blank}],
        "fakta": {"ada_sanggah": [False, blank], "jumlah_penawaran": blank, "perubahan_dokumen": [blank]},
        "isian": {"hps": {"tanggal": blank, "rincian": [row, blank]}, "adendum-kontrak": blank,
                  "sppbj": [blank, {"nomor": "2"}]},
    }  # fmt: skip
    isian = {"hps": {"rincian": [{"uraian": "Kursi"}]}, "sppbj": [{}, {"nomor": "2"}]}
    meant = HEAD | {"penyedia": [{"nama": "A"}], "fakta": {"ada_sanggah": False}, "isian": isian}
    assert office.engine.read(file) == office.engine.read(meant)
    assert [str(error) for error in schema.iter_errors(file)] == []


@pytest.mark.parametrize("blank", [float("nan"), Decimal("NaN"), " "])
def test_other_blanks(office, blank):
    assert office.engine.read(HEAD | {"paket": {"hps": blank}}).paket == {}


@pytest.mark.parametrize(
    ("part", "place"),
    [
        ({"fakta": {"ada_sanggah": [None, True]}}, "fakta.ada_sanggah[1]"),
        ({"fakta": {"ada_sanggah": 2}}, "fakta.ada_sanggah"),
        ({"fakta": {"ada_sangah": None}}, "fakta.ada_sangah"),
        ({"tanggal": ""}, "tanggal"),
        ({"paket": [1]}, "paket"),
    ],
)
def test_still_refused(office, part, place):
    with pytest.raises(InputError) as refused:
        office.engine.read(HEAD | part)
    assert [one.path for one in refused.value.problems] == [place]


@pytest.mark.parametrize("blank", [None, "", [""]])
def test_blank_is_no_answer(office, blank):
    with pytest.raises(InputError):
        office.engine.answer(HEAD, "perubahan_dokumen", blank)


def test_php_empty_mappings(office, schema):
    file = HEAD | {"paket": {}, "fakta": {}, "parameter": {}, "alasan": {}, "jawaban_daftar_hitam": {}}
    file |= {"pejabat": {"ppk": {}}, "penyedia": [{"wakil": {}}, {}], "isian": {"jadwal": {}, "adendum-kontrak": [{}]}}
    file["isian"]["ba-pembukaan-penawaran"] = {}
    php = json.loads(json.dumps(file).replace("{}", "[]"))
    assert office.engine.read(php) == office.engine.read(file)
    assert schema.is_valid(php)


def test_empty_list_for_a_supplementary_paper_is_questioned(office):
    (warning,) = office.evaluate(HEAD | {"isian": {"adendum-kontrak": []}}).peringatan
    assert warning.startswith("isian.adendum-kontrak: daftar kosong dibaca sebagai tanpa naskah")


@pytest.mark.parametrize(
    "moment",
    [
        MIDNIGHT, "2025-04-29 16:00:00+00", "2025-04-29T23:00+07:00", "2025-04-29T12:30:00-0330",
        "2025-05-01T00:30+09:00",
        "Tue, 29 Apr 2025 16:00:00 GMT", datetime(2025, 4, 29, 16, tzinfo=UTC), datetime(2025, 4, 30, 23, 59),
        datetime(2025, 5, 1, tzinfo=timezone(timedelta(hours=9))), "2025-04-30T00:00:00Z",
        "30 April 2025 pukul 22.00-23",
    ],
)  # fmt: skip
def test_timestamp_counts_in_the_offices_zone(office, moment):
    day = date(2025, 4, 30)
    case = office.engine.read(PLAN | {"tanggal": moment, "isian": {"hps": {"tanggal": moment}}})
    assert (case.tanggal, case.isian["hps"]["tanggal"]) == (day, day)
    result = office.engine.evaluate(case)
    assert (result.regulasi, result.keputusan[0].nilai) == ("perpres-46-2025", "sesuai")


def test_timestamps_on_other_routes(office, schema, tmp_path):
    file = PLAN | {"tanggal": MIDNIGHT}
    assert schema.is_valid(file)
    (tmp_path / "k.yaml").write_text(json.dumps(file).replace(f'"{MIDNIGHT}"', MIDNIGHT))
    assert office.engine.read(tmp_path / "k.yaml").tanggal == date(2025, 4, 30)
    answered = office.engine.answer(
        HEAD | {"sop": "registrasi-auditor", "fakta": {"berkas_lengkap": 1}}, "masa_audit_selesai", MIDNIGHT
    )
    assert answered.fakta["masa_audit_selesai"] == (date(2025, 4, 30),)
    for row in (file, file | {"tanggal": datetime(2025, 4, 29, 16, tzinfo=UTC)}, {"berkas": json.dumps(file)}):
        assert run_arrow(row)["regulasi"] == "perpres-46-2025"


@pytest.mark.parametrize(
    ("line", "zone", "day"),
    [("zona_waktu: WIB", "WIB", 29), ("lazim: {semua: {jadwal-pemilihan: {zona_waktu: WIT}}}", "WIT", 30)],
)
def test_profile_names_the_zone(tmp_path, line, zone, day):
    (tmp_path / "profil.yaml").write_text(PROFILE + line)
    office = Office.open(tmp_path)
    assert office.engine.read(HEAD | {"tanggal": MIDNIGHT}).tanggal == date(2025, 4, day)
    printed = office.profile.usual("jadwal-pemilihan", {})["zona_waktu"]
    assert get_parts(office).now().tzname() == office.profile.zona_waktu == printed == zone


def test_without_a_zone_nothing_is_guessed(tmp_path, bare):
    (tmp_path / "profil.yaml").write_text(PROFILE)
    for one in (bare, Office.open(tmp_path).engine):
        for moment in ("2025-04-29T17:00:00Z", "2025-04-30T00:00:00+08:00", "2025-04-30T14:59:59Z"):
            assert one.read(HEAD | {"tanggal": moment}).tanggal == date(2025, 4, 30)
        with pytest.raises(InputError, match=r"29 April 2025 di WIB, 30 April 2025 di WIT.*zona_waktu"):
            one.read(HEAD | {"tanggal": MIDNIGHT})


@pytest.mark.parametrize(
    ("volume", "kept", "warning"),
    [
        ("40.000", "40.000", "dibaca 40000, tetapi mungkin maksudnya 40;"),
        ("1.250", "1.250", "dibaca 1250, tetapi mungkin maksudnya 1,25;"),
        ("40,000", "40,000", "dibaca 40, tetapi mungkin maksudnya 40000;"),
        ("40.000 buah", "40.000 buah", None),
        (Decimal("40.000"), "40", None),
        (Decimal("1.125"), "1,125", None),
    ],
)
def test_ambiguous_volume(office, bare, volume, kept, warning):
    file = HEAD | {"isian": {"hps": {"rincian": [{"volume": volume}]}}}
    case, cache = office.engine.read(file), EditCache()
    assert case.isian["hps"]["rincian"][0]["volume"] == kept
    cache.read(office.engine, case.to_dict())
    for warnings in (
        office.engine.evaluate(cache.read(office.engine, case.to_dict())).peringatan,
        office.prepare(bare.read(file)).result.peringatan,
        office.evaluate(office.engine.answer(case, "perubahan_dokumen", [])).peringatan,
        run_arrow(file)["peringatan"],
    ):
        found = [one.startswith("isian.hps.rincian[1].volume: ") and warning in one for one in warnings]
        assert found == ([True] if warning else [])


def test_papers_print_what_was_meant(office):
    file = load_yaml(next(samples_directory().glob("*/spk-lengkap-barang.yaml")).read_text("utf-8"))
    (paper,) = office.render(with_values(file, {"paket.sumber_dana": Mixed.A}), final=True, only=["hps"])
    assert "APBD" in whole_text(paper.content)
    assert "Mixed" not in whole_text(paper.content)


@pytest.mark.parametrize("row", [PLAN | {"tanggal": MIDNIGHT}, {"berkas": json.dumps(PLAN | {"tanggal": MIDNIGHT})}])
def test_partition_column_is_ignored_with_a_warning(row):
    result = run_arrow(row | {"tahun": 2025})
    assert (result["regulasi"], result["peringatan"]) == (
        "perpres-46-2025",
        ["kolom `tahun` bukan bagian kasus, jadi tidak dibaca"],
    )


@pytest.mark.parametrize("name", ["regulsi", "paket.pgu", "jumlah_peserta"])
def test_misplaced_column_still_refuses_its_row(name):
    assert run_arrow(HEAD | {name: 1})["skema"] == "pbj-kesalahan/1"
