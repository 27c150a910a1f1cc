"""An office's own fields get the guards of their types, without a check of their own."""

import pytest

from pbj_rules import InputError, Office, with_values
from pbj_rules.engine.result import EMPTY_TEXT, ODD_AMOUNT, ODD_DATE, ODD_ID, REPEATED_ROW
from tests.documents.guards.cases import draft_paper, issue_doubted, issue_paper, list_findings, list_stops, list_warned
from tests.journeys.own_material.offices import write_folder
from tests.office.hosting.cases import PROFILE

LETTER = "surat-sewa"
ENTRIES = f"isian.{LETTER}"
RULES = """
isian_kasus:
  - {id: penyewa.nama, judul: nama penyewa}
  - {id: penyewa.nik, judul: NIK penyewa}
  - {id: penyewa.lahir, judul: tanggal lahir penyewa, tipe: tanggal}
  - {id: penyewa.datang, judul: tanggal kedatangan, tipe: tanggal}
  - {id: penyewa.uang_pangkal, judul: uang pangkal, tipe: rupiah}
koleksi:
  - id: penyewa.perabot
    judul: Perabot
    kolom: [{id: uraian, tipe: teks}, {id: harga, tipe: rupiah}]
fakta:
  - {id: tarif_sewa, judul: Tarif sewa, tipe: rupiah}
dokumen:
  - {id: surat-sewa, judul: Surat sewa, jenis: surat}
sop:
  - sop: sewa-kios
    judul: Sewa kios
    baris:
      - label: "1"
        kegiatan: Menyewakan kios
        keputusan:
          - id: golongan-kios
            judul: Golongan kios
            cabang:
              - {aturan: kios-kecil, nilai: kecil, jika: tarif_sewa <= 5000000}
              - {aturan: kios-besar, nilai: besar, jika: tarif_sewa > 5000000}
        dokumen: [{id: surat-sewa}]
"""
FIELDS = """
melayani: {golongan-kios: [kecil, besar]}
isian:
  biaya: {judul: biaya sewa, tipe: rupiah}
  denda: {judul: denda, tipe: rupiah}
  sewa_mulai: {judul: awal sewa, tipe: tanggal}
  sewa_selesai: {judul: akhir sewa, tipe: tanggal}
  pengelola: {judul: NIP pengelola, tipe: nip}
  wajib_pajak: {judul: NPWP penyewa, tipe: npwp}
  kios: {judul: letak kios, tipe: teks}
  syarat:
    judul: syarat sewa
    tipe: daftar
    kolom:
      uraian: {judul: uraian syarat, tipe: teks}
  saksi:
    judul: saksi
    tipe: daftar
    kolom:
      nama: {judul: nama saksi, tipe: teks}
      nip: {judul: NIP saksi, tipe: nip}
"""
TEMPLATE = (
    "Nomor {{ nomor }}, {{ tanggal | tanggal }}. {{ penyewa.nama }}, {{ penyewa.nik }}, "
    "{{ penyewa.uang_pangkal | rupiah }}, {{ penyewa.datang | tanggal }}. "
    "{{ kios }}: {{ biaya | rupiah }}, denda {{ denda | rupiah }}, "
    "{{ sewa_mulai | tanggal }}, {{ sewa_selesai | tanggal }}. "
    "{{ pengelola }}, {{ wajib_pajak }}. {% for baris in syarat %}{{ baris.uraian }}; {% endfor %}"
    "{% for orang in saksi %}{{ orang.nama }}, {{ orang.nip }}; {% endfor %}"
)
FILES = {
    "profil.yaml": PROFILE,
    "aturan/sewa.yaml": RULES,
    f"isian/{LETTER}.yaml": FIELDS,
    f"naskah/{LETTER}.docx": TEMPLATE,
}
REGULATION = {"aturan/regulasi.yaml": "{id: sewa-pasar, judul: SOP Sewa Pasar}"}
LIMITS = "kewajaran: {dikecualikan: [surat-sewa.biaya, penyewa.perabot], tanggal: {jauh_hari: 400}}"

WITNESS = {"nama": "Saksi Satu", "nip": "198001012005011002"}
TABLE = {"uraian": "Meja", "harga": 400_000}
# It has a fine of zero, a birthday and a lease of one year.
LEASE = {
    "kasus": "kios-7",
    "sop": "sewa-kios",
    "tanggal": "2026-04-14",
    "fakta": {"tarif_sewa": 3_000_000},
    "penyewa": {
        "nama": "Penyewa Uji",
        "nik": "0000000000000007",
        "lahir": "1984-04-20",
        "datang": "2026-04-13",
        "uang_pangkal": 500_000,
        "perabot": [TABLE, {"uraian": "Kursi", "harga": 150_000}],
    },
    "isian": {
        LETTER: {
            "tanggal": "2026-04-15",
            "biaya": 3_000_000,
            "denda": 0,
            "sewa_mulai": "2026-04-20",
            "sewa_selesai": "2027-04-19",
            "pengelola": "198507212009031004",
            "wajib_pajak": "01.234.567.8-735.000",
            "kios": "Blok A nomor 7",
            "syarat": [{"uraian": "menjaga kebersihan"}, {"uraian": "tidak menyewakan lagi"}],
            "saksi": [WITNESS, {"nama": "Saksi Dua", "nip": "199001052014022003"}],
        },
    },
}
SLIPS = [
    (f"{ENTRIES}.biaya", 0, ODD_AMOUNT),
    (f"{ENTRIES}.sewa_mulai", "2025-04-20", ODD_DATE),
    (f"{ENTRIES}.sewa_selesai", "2026-04-19", ODD_DATE),
    (f"{ENTRIES}.kios", "#N/A", EMPTY_TEXT),
    (f"{ENTRIES}.syarat[2]", {"uraian": "menjaga kebersihan"}, REPEATED_ROW),
    (f"{ENTRIES}.saksi[2]", WITNESS, REPEATED_ROW),
    ("penyewa.nama", "None", EMPTY_TEXT),
    ("penyewa.nik", "000000000000007", ODD_ID),
    ("penyewa.datang", "2025-04-13", ODD_DATE),
    ("penyewa.uang_pangkal", 0, ODD_AMOUNT),
    ("penyewa.perabot[2]", TABLE, REPEATED_ROW),
    ("penyewa.perabot[2].harga", 0, ODD_AMOUNT),
    ("fakta.tarif_sewa", 0, ODD_AMOUNT),
]


def open_office(tmp_path_factory, files):
    return Office.open(write_folder(tmp_path_factory.mktemp("kantor"), FILES | files))


@pytest.fixture(scope="module", params=[{}, REGULATION], ids=["shipped rules", "own regulation"])
def own_office(request, tmp_path_factory):
    return open_office(tmp_path_factory, request.param)


@pytest.fixture(scope="module")
def lenient_office(tmp_path_factory):
    return open_office(tmp_path_factory, REGULATION | {"definisi.yaml": LIMITS})


@pytest.mark.parametrize(("place", "value", "check"), SLIPS, ids=[slip[0] for slip in SLIPS])
def test_an_own_field_is_guarded_by_its_type(own_office, place, value, check):
    case = with_values(LEASE, {place: value})
    assert list_findings(case, own_office) == [(check, "periksa", place)]
    if check == EMPTY_TEXT or value == WITNESS:  # these cannot be right
        assert list_warned(draft_paper(case, LETTER, own_office)) == [(check, "salah")]
        assert list_stops(case, LETTER, own_office) == [place]
    else:
        assert list_warned(issue_doubted(case, LETTER, own_office)) == [(check, "periksa")]


@pytest.mark.parametrize(
    ("field", "value", "words"),
    [("pengelola", "19850721200903100", "NIP harus 18"), ("wajib_pajak", "01.234.567.8-735.00", "NPWP harus 15")],
)
def test_a_short_id_is_doubted_and_never_printed(own_office, field, value, words):
    place = f"{ENTRIES}.{field}"
    case = with_values(LEASE, {place: value})
    assert list_findings(case, own_office) == [(ODD_ID, "periksa", place)]
    with pytest.raises(InputError, match=words):
        issue_paper(case, LETTER, own_office)


def test_lawful_values_stay_quiet(own_office):
    assert list_findings(LEASE, own_office) == []
    assert list_warned(issue_paper(LEASE, LETTER, own_office)) == []


def test_the_end_of_a_period_that_began_years_ago_is_no_slip(own_office):
    assert list_findings(with_values(LEASE, {f"{ENTRIES}.sewa_mulai": "2016-04-20"}), own_office) == []


def test_two_witnesses_may_have_no_nip(own_office):
    case = with_values(LEASE, {f"{ENTRIES}.saksi[1].nip": "-", f"{ENTRIES}.saksi[2].nip": "-"})
    assert list_findings(case, own_office) == []


def test_a_lone_decision_guards_the_own_fact_that_it_reads(own_office):
    decision = own_office.decide("golongan-kios", {"tanggal": "2026-04-14", "fakta": {"tarif_sewa": 0}})
    (warning,) = decision.peringatan
    assert warning.startswith("fakta.tarif_sewa: Tarif sewa tertulis Rp0")


def test_a_reason_is_kept_with_the_doubt(own_office):
    case = with_values(LEASE, {f"{ENTRIES}.biaya": 0, "alasan": {ODD_AMOUNT: "Tahun pertama dibebaskan"}})
    (finding,) = own_office.evaluate(case, issued=()).pemeriksaan
    assert (finding.id, finding.alasan) == (ODD_AMOUNT, "Tahun pertama dibebaskan")


@pytest.mark.parametrize(("place", "value"), [(f"{ENTRIES}.biaya", 0), ("penyewa.perabot[2]", TABLE)])
def test_an_office_exempts_a_field_or_a_list(lenient_office, place, value):
    assert list_findings(with_values(LEASE, {place: value}), lenient_office) == []


def test_an_office_changes_a_limit(lenient_office):
    assert list_findings(with_values(LEASE, {"penyewa.datang": "2025-04-13"}), lenient_office) == []


def test_its_other_fields_and_limits_stay(lenient_office):
    case = with_values(LEASE, {"penyewa.uang_pangkal": 0, f"{ENTRIES}.sewa_selesai": "2026-04-19"})
    assert [check for check, _, _ in list_findings(case, lenient_office)] == [ODD_AMOUNT, ODD_DATE]
