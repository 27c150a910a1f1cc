"""A host's letter reads values as a case does, and tells of the blanks that it printed or compared."""

from collections import UserList, namedtuple
from datetime import UTC, date, datetime
from decimal import Decimal
from enum import Enum, IntEnum, StrEnum
from io import StringIO
from math import nan
from types import SimpleNamespace

import pytest

from pbj_rules import InputError, with_values
from tests.journeys.agreeing_routes.cases import LARGE_TENDER
from tests.office.hosting.cases import EXAMPLE, write_letter

WITHOUT_ESTIMATE = with_values(LARGE_TENDER, {"paket.hps": None})
Row = namedtuple("Row", "tahun ket")


class NAType:
    """Behaves as `pandas.NA`."""

    def __bool__(self):
        raise TypeError("boolean value of NA is ambiguous")

    def __eq__(self, _other):
        return self

    __ne__ = __eq__
    __hash__ = object.__hash__

    def __repr__(self):
        return "<NA>"


class NaTType(datetime):
    """Behaves as `pandas.NaT`."""

    def __eq__(self, _other):
        return False

    def __ne__(self, _other):
        return True

    __hash__ = datetime.__hash__

    def utcoffset(self):
        raise ValueError("NaTType does not support utcoffset")


class Kind(Enum):
    GOODS = "barang"

    def describe(self):
        return "Pengadaan Barang"


class Level(IntEnum):
    HIGH = 3


class Method(StrEnum):
    TENDER = "tender"


EMPTY_CELLS = [nan, Decimal("NaN"), NAType(), NaTType(1, 1, 1)]
PRINTED = [
    ("{{ x }}", 2027.0, "2027"),
    ("{{ x.tahun }}", {"tahun": 2027.0}, "2027"),
    ("{{ x['tahun'] }}", {"tahun": 2027.0}, "2027"),
    ("{{ x.tahun }}", SimpleNamespace(tahun=2027.0), "2027"),
    ("{{ x.tahun }} {{ x.ket | default('-') }}", Row(2027.0, nan), "2027 -"),
    ("{% for k, v in x.items() %}{{ k }}={{ v }}{% endfor %}", {2027.0: 3.0}, "2027=3"),
    ("{{ x | join('/') }}", [2026.0, 2027.0], "2026/2027"),
    ("{{ x | map(attribute='tahun') | join('/') }}", [{"tahun": 2027.0}], "2027"),
    ("{% for v in x %}{{ v }}{% endfor %}", UserList([2027.0]), "2027"),
    ("{{ x | join('/') }}", UserList([2027.0]), "2027"),
    ("{{ x | join('/') }}", iter([2027.0]), "2027"),
    ("{{ 'TA ' ~ x }}", 2027.0, "TA 2027"),
    ("{{ x + 1 }}", 2027.0, "2028"),
    ("{{ x }}", 1234.5, "1.234,5"),
    ("{{ x }}", [1.5], "[1.5]"),
    ("{{ x is float }} {{ x is number }}", 1234.5, "True True"),
    ("{{ x | sum }}", [0.1, 0.2], "0,3"),
    ("{{ x / 2 }}", 5.0, "2,5"),
    ("{{ x.is_integer() }}", 87.0, "True"),
    ("{{ x.is_integer() }}", 87.5, "False"),
    ("{{ x.hex() }}", 0.5, (0.5).hex()),
    ("{{ '%.2f' | format(x) }} {{ '{:.1f}'.format(x) }}", 87.0, "87.00 87.0"),
    ("{{ x | round(1) }}", 87.26, "87,3"),
    ("{{ x | tojson }}", [1.5, 2], "[1.5, 2]"),
    ("{{ x }} {{ x.name }} {{ x.value }} {{ x.describe() }}", Kind.GOODS, "barang GOODS barang Pengadaan Barang"),
    ("{{ x }} {{ x.name }} {{ x + 1 }}", Level.HIGH, "3 HIGH 4"),
    ("{{ x }} {{ x.name }} {{ x == 'tender' }}", Method.TENDER, "tender TENDER True"),
    ("{{ x.kind == x.kinds.GOODS }}", {"kind": Kind.GOODS, "kinds": Kind}, "True"),
    ("{{ x.names[x.kind] }}", {"kind": Kind.GOODS, "names": {Kind.GOODS: "Barang"}}, "Barang"),
    ("{{ x.names.get(x.kind) }}", {"kind": Kind.GOODS, "names": {Kind.GOODS: "Barang"}}, "Barang"),
    ("{{ x.names[x.rate] }}", {"rate": 0.11, "names": {0.11: "PPN"}}, "PPN"),
    ("{{ x | rupiah }}", "1500000.00", "Rp1.500.000,00"),
    ("{{ x | rupiah }}", "Rp1.500.000,00", "Rp1.500.000,00"),
    ("{{ x | rupiah }}", 1_500_000.0, "Rp1.500.000,00"),
    ("{{ x | rupiah }}", 1_500_000.5, "Rp1.500.000,50"),
    ("{{ x | terbilang }}", "12", "dua belas"),
    ("{{ x | jumlah_terbilang }}", 3.0, "3 (tiga)"),
    ("{{ x | tanggal }}", "2027-01-05 08:00:00", "5 Januari 2027"),
    ("{{ x | tanggal }}", "2027-01-05T16:30:00Z", "6 Januari 2027"),
    ("{{ x | tanggal }}", datetime(2027, 1, 5, 16, 30, tzinfo=UTC), "6 Januari 2027"),
    ("{{ x | hari }}", date(2027, 1, 5), "Selasa"),
    ("{{ x | npwp }}", 24681357735000, "02.468.135.7-735.000"),
    ("{{ x | npwp }}", 24681357735000.0, "02.468.135.7-735.000"),
    ("{{ x | nip }}", 198501012010011001, "19850101 201001 1 001"),
    ("{% set _ = x.append(3) %}{{ x | sum }}", [0.5], "3,5"),
    ("{% set _ = x.xs.append(3) %}{{ x.xs | sum }}", {"xs": [0.5]}, "3,5"),
    ("{% set _ = x.update({'b': 1.25}) %}{{ x.values() | sum }}", {"a": 0.5}, "1,75"),
    ("{% set xs = [] %}{% for v in x %}{% set _ = xs.append(v) %}{% endfor %}{{ xs | sum }}", [0.5, 0.25], "0,75"),
]


@pytest.fixture(scope="module")
def prepared():
    return EXAMPLE.prepare(WITHOUT_ESTIMATE)


def fill(prepared, *tags, **values):
    template = prepared.template(write_letter(*tags))
    template.render(values)
    return template


def print_tags(prepared, *tags, **values):
    return [paragraph.text.replace("\xa0", " ") for paragraph in fill(prepared, *tags, **values).docx.paragraphs]


@pytest.mark.parametrize(("tag", "value", "expected"), PRINTED)
def test_a_value_prints_as_in_a_case(prepared, tag, value, expected):
    assert print_tags(prepared, tag, x=value) == [expected]


@pytest.mark.parametrize("cell", EMPTY_CELLS, ids=lambda cell: type(cell).__name__)
def test_an_empty_cell_is_a_blank(prepared, cell):
    tags = [
        "{{ x }}",
        "{{ r.ket }}",
        "{{ r.ket | default('-') }}",
        "{{ x or '-' }}",
        "{% if x %}ada{% else %}tidak{% endif %}",
        "{{ x is none }}",
        "{{ x | rupiah }}",
        "{{ x | tanggal }}",
        "{{ x | npwp }}",
        "{% for v in xs %}{{ v }}{% endfor %}",
        "{{ xs | select | list | length }}",
    ]
    printed, of_none = (print_tags(prepared, *tags, x=x, r={"ket": x}, xs=[x]) for x in (cell, None))
    assert printed == of_none
    assert printed[2:6] == ["-", "-", "tidak", "True"]
    assert print_tags(prepared, "no tag at all", tgl=cell) == ["no tag at all"]


def test_a_sum_over_an_empty_cell_is_a_blank(prepared):
    tags = ["{{ x }}", "{{ xs | sum }}", "{{ rows | sum(attribute='harga') }}", "{{ x * 2 }}"]
    blank, *computed = print_tags(prepared, *tags, x=nan, xs=[1.5, nan], rows=[{"harga": 1.5}, {"harga": nan}])
    assert computed == [blank] * 3


def test_the_rows_of_a_data_frame_print(prepared):
    pandas = pytest.importorskip("pandas")
    table = "harga,tahun,ket,tgl\n1500000,2027,ada,2027-01-05\n500000,,,\n"
    frame = pandas.read_csv(StringIO(table), parse_dates=["tgl"])
    tag = "{{ r.harga | rupiah }} {{ r.tahun | d('-') }} {{ r.ket | default('-') }} {{ r.tgl | tanggal | d('-') }}"
    for rows in (
        frame.to_dict("records"),
        frame.convert_dtypes().to_dict("records"),
        list(frame.itertuples()),
        [row for _, row in frame.iterrows()],
    ):
        printed = [print_tags(prepared, tag, r=row)[0] for row in rows]
        assert printed == ["Rp1.500.000,00 2027 ada 5 Januari 2027", "Rp500.000,00 - - -"]
    assert print_tags(prepared, "no tag at all", **frame.to_dict("records")[1]) == ["no tag at all"]
    tags = ["{{ total | rupiah }}", "{{ f.harga.sum() | rupiah }}", "{{ f.harga | sum | rupiah }}"]
    assert print_tags(prepared, *tags, total=frame.harga.sum(), f=frame) == ["Rp2.000.000,00"] * 3


def test_a_column_of_a_data_frame_is_read_inside_a_filter(prepared):
    assert print_tags(prepared, "{{ x | join }}", x=pytest.importorskip("pandas").Series([2027.0])) == ["2027"]


def test_the_values_of_numpy_print_and_keep_their_methods(prepared):
    numpy = pytest.importorskip("numpy")
    for tag, value, expected in [
        ("{{ x | rupiah }} {{ x.item() }}", numpy.int64(1500), "Rp1.500,00 1500"),
        ("{{ x }} {{ x.round(1) }}", numpy.float64(1.26), "1,26 1,3"),
        ("{{ x }}", numpy.float32(0.1), "0,1"),
        ("{{ x | ya_tidak }}", numpy.bool_(True), "ya"),
        ("{{ x | tanggal }}", numpy.datetime64("2027-01-05"), "5 Januari 2027"),
        ("{{ x | default('-') }}", numpy.datetime64("NaT", "D"), "-"),
        ("{{ x | sum }} {{ x.mean() }} {{ x[0] }} {{ x.shape[0] }}", numpy.array([1.0, 2.0]), "3 1,5 1 2"),
    ]:
        assert [text.lower() for text in print_tags(prepared, tag, x=value)] == [expected.lower()], tag


@pytest.mark.parametrize(("tag", "expected"), [("{{ x[0, 1] }}", "2"), ("{{ (x[0] * 2) | join(' ') }}", "2 4")])
def test_an_array_of_numpy_keeps_its_operators(prepared, tag, expected):
    assert print_tags(prepared, tag, x=pytest.importorskip("numpy").array([[1, 2]])) == [expected]


@pytest.mark.parametrize(
    ("name", "text"), [("rupiah", "mahal"), ("tanggal", "kemarin"), ("tanggal", "2027-02-30"), ("terbilang", "banyak")]
)
def test_a_filter_refuses_the_text_that_a_case_refuses(prepared, name, text):
    with pytest.raises(InputError):
        fill(prepared, f"{{{{ x | {name} }}}}", x=text)


def test_a_nip_that_a_float_has_rounded_is_refused_as_in_a_case(prepared):
    rounded = float(198501012010011001)
    with pytest.raises(InputError):
        EXAMPLE.engine.read(with_values(LARGE_TENDER, {"pejabat.pa.nip": rounded}))
    with pytest.raises(InputError):
        fill(prepared, "{{ x | nip }}", x=rounded)


def test_a_list_is_read_once(prepared):
    class Counted(list):
        readings = 0

        def __iter__(self):
            self.readings += 1
            return super().__iter__()

    xs = Counted([0.5] * 100)
    assert print_tags(prepared, "{% for _ in xs %}{{ xs[loop.index0] }}{% endfor %}", xs=xs) == ["0,5" * 100]
    assert xs.readings == 1


def test_a_list_that_the_hosts_function_extends_is_not_stale(prepared):
    xs = [0.5]
    tag = "{{ xs | length }}{% set _ = add(1.5) %} {{ xs | length }}"
    assert print_tags(prepared, tag, xs=xs, add=lambda value: xs.append(value)) == ["1 2"]


def test_the_hosts_functions_get_its_own_values(prepared):
    values = [2027.0, 0.1, Kind.GOODS, Level.HIGH, *EMPTY_CELLS]
    got = []

    def keep(value):
        got.append(value)
        return ""

    fill(prepared, "{% for v in xs %}{{ keep(v) }}{{ keep(value=v) }}{% endfor %}", xs=values, keep=keep)
    assert [id(value) for value in got] == [id(value) for value in values for _ in range(2)]
    fill(prepared, "{{ keep(xs) }}{{ keep(r) }}", xs=values[:3], r={"a": 0.1}, keep=keep)
    assert [type(value) for value in (*got[-2], got[-1]["a"])] == [float, float, Kind, float]


def test_a_macro_of_the_letter_computes_with_read_values(prepared):
    tag = "{% macro show(v) %}{{ v }}/{{ v * 3 }}{% endmacro %}{{ show(x) }} {{ show(y) }}"
    assert print_tags(prepared, tag, x=2027.0, y=0.1) == ["2027/6081 0,1/0,3"]


@pytest.mark.parametrize(
    "test",
    [
        "pemenang.harga <= paket.hps",
        "paket.hps > 0",
        "0 < paket.hps < 5",
        "paket.hps == 5",
        "paket.hps != 5",
        "paket.hps in [1, 2]",
        "paket.hps is gt 5",
        "pemenang.harga <= paket.hps * 0.8",
        "pemenang.harga / paket.hps < 0.8",
        "paket.hps | int > 5",
        "[1, 2] | select('lt', paket.hps) | list",
        "[paket] | selectattr('hps', 'gt', 5) | list",
        "5 in [paket.hps, paket.pagu]",
    ],
)
def test_a_comparison_with_a_blank_is_listed_and_logged(prepared, test, caplog):
    template = fill(prepared, f"{{% if {test} %}}within{{% else %}}above{{% endif %}} HPS")
    assert template.kosong == ("paket.hps",)
    assert [record.levelname for record in caplog.records if "`paket.hps`" in record.message] == ["WARNING"]


def test_a_comparison_with_a_hosts_empty_cell_is_listed_by_its_name(prepared, caplog):
    assert fill(prepared, "{% if r.harga > 5 %}mahal{% endif %}", r={"harga": nan}).kosong == ("r.harga",)
    assert "`r.harga`" in caplog.text


def test_only_a_comparison_logs_and_a_test_for_presence_lists_nothing(prepared, caplog):
    for tag, blanks in [
        ("{{ paket.hps }} {{ paket.hps }}", ("paket.hps",)),
        ("{{ paket.hps | rupiah }}", ("paket.hps",)),
        ("{{ paket.hps | rupiah_terbilang | upper }}", ("paket.hps",)),
        ("{% if paket.hps %}{{ paket.hps }}{% endif %}", ()),
        ("{% if paket.hps and pemenang.harga <= paket.hps %}within{% endif %}", ()),
        ("{{ paket.hps | default('-') }}", ()),
        ("{% if pemenang.harga <= paket.pagu %}within{% endif %}", ()),
    ]:
        assert fill(prepared, tag).kosong == blanks, tag
    assert caplog.records == []


@pytest.mark.parametrize("tag", ["{{ 'HPS ' ~ paket.hps }}", "{{ [paket.pagu, paket.hps] | join(' dan ') }}"])
def test_a_blank_that_is_printed_within_a_text_is_listed(prepared, tag):
    assert fill(prepared, tag).kosong == ("paket.hps",)


def test_each_rendering_lists_its_own_blanks(prepared):
    template = fill(prepared, "{{ paket.hps }}")
    assert template.kosong == ("paket.hps",)
    template.render({"paket": {"hps": 5}})
    assert template.kosong == ()
