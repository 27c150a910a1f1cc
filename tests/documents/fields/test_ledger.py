"""A contract's payments form one ledger."""

import io
import random
import re
from datetime import date, timedelta
from decimal import ROUND_HALF_UP, Decimal
from typing import NamedTuple

import docx
import pytest

from pbj_rules import InputError
from tests.documents.checks.packages import OFFICE
from tests.documents.fields.bond_histories import draw_history
from tests.documents.fields.payments import PAYMENTS, list_findings, prepare, prepare_stated, read
from tests.documents.reading_word import whole_text
from tests.support.answering import issue_answering
from tests.support.internals import get_view
from tests.support.trials import draw, sizes

FIRST, SECOND, ONLY = "isian.ba-pembayaran[1].", "isian.ba-pembayaran[2].", "isian.ba-pembayaran."
BOND = "isian.kontrak.jaminan[1]."
BY_PROGRESS = {"isian.kontrak.termin_terakhir": "prestasi pekerjaan"}
FENCES = ("jaminan-perlu-dipastikan", "pembayaran-perlu-dipastikan")


def issue(prepared, paper="ba-pembayaran"):
    return "\n".join(whole_text(one.content) for one in prepared.render(only=[paper], final=True))


def test_retention_is_held_during_maintenance():
    prepared = prepare_stated("02a")
    assert read(prepared, "retensi_dibayarkan diterima", 1) == (0, 0)
    assert "Rp9.990.000,00" in issue(prepared, "ba-pembayaran.1")
    for early in (prepared, prepare_stated("02a", {f"{SECOND}retensi_dibayarkan": 9_990_000})):
        with pytest.raises(InputError, match="masa pemeliharaan berakhir"):
            issue(early, "ba-pembayaran.2")


@pytest.mark.parametrize(("is_repaired", "released"), [(True, 9_990_000), (False, 0)])
def test_retention_is_released_in_a_later_year_after_the_final_handover(is_repaired, released):
    final = {"nomor": "FHO", "tanggal": "2027-04-19", "perbaikan": [{"uraian": "Retak", "selesai": is_repaired}]}
    prepared = prepare("02a", {f"{SECOND}tanggal": "2027-04-20", "isian.bast-akhir": final})
    assert read(prepared, "retensi_dibayarkan tahun_beban", 1) == (released, 2027)
    assert ("salah" not in list_findings(prepared).values()) is is_repaired


@pytest.mark.parametrize(
    ("changes", "held"),
    [
        ({}, 9_990_000),
        ({f"{BOND}nilai": 9_990_000}, 9_990_000),
        ({f"{BOND}selesai": "2027-05-20"}, 9_990_000),
        ({f"{BOND}nilai": 9_990_000, f"{BOND}selesai": "2027-04-17"}, 0),
    ],
)
def test_a_guarantee_must_cover_the_retention_and_the_period(changes, held):
    prepared = prepare("02b", changes)
    assert read(prepared, "retensi") == (held,)
    assert ("jaminan-pemeliharaan-kurang" in list_findings(prepared)) is bool(held)


@pytest.mark.parametrize("number", ["02c", "02d"])
def test_a_later_guarantee_returns_what_was_withheld(number):
    prepared = prepare_stated(number, BY_PROGRESS)
    assert [read(prepared, "retensi retensi_dibayarkan", at) for at in (0, 1)] == [(4_995_000, 0), (0, 4_995_000)]
    assert "Jaminan Pemeliharaan Nomor J-1" in issue(prepared)


def test_retention_as_the_last_instalment():
    stages = [{"tahapan": "Serah terima pertama", "persen": 95}, {"tahapan": "Selesai pemeliharaan", "persen": 5}]
    terms = {"isian.kontrak.termin": stages, "isian.kontrak.retensi_persen": 0}
    assert list_findings(prepare("02a", terms)) == {"retensi-dibayar-tanpa-jaminan": "salah"}
    assert "salah" not in list_findings(prepare("02a", terms | {f"{SECOND}tanggal": "2027-04-20"})).values()


@pytest.mark.parametrize(
    ("paid", "recovered", "unpaid"), [(6_000_000, 1_998_000, 0), (5_000_000, 1_000_000, 4_990_000)]
)
def test_a_partly_returned_retention_instalment_settles_the_advance(paid, recovered, unpaid):
    stages = [{"tahapan": "Serah terima pertama", "persen": 95}, {"tahapan": "Selesai pemeliharaan", "persen": 5}]
    changes = {"isian.kontrak.termin": stages, "isian.kontrak.termin_terakhir": "retensi sesudah masa pemeliharaan"}
    changes["isian.kontrak.uang_muka_persen"] = 20
    changes["isian.ba-uang-muka"] = {"nomor": "1/UM", "tanggal": "2026-09-07"}
    changes["isian.bast-pertama.cara_retensi"] = "retensi 5% ditahan"
    changes["isian.bast-akhir"] = {"nomor": "FHO", "tanggal": "2027-04-19", "nilai_dikembalikan": 6_000_000}
    changes |= {f"{SECOND}tanggal": "2027-04-20", f"{SECOND}bruto": paid}
    assert read(prepare("02a", changes), "potongan_uang_muka sisa_terutang", 1) == (recovered, unpaid)


@pytest.mark.parametrize("rate", [0, 10])
def test_construction_retains_five_percent(rate):
    assert list_findings(prepare("02b", {"isian.kontrak.retensi_persen": rate}))["retensi-bukan-lima-persen"] == "salah"


def test_the_contract_sets_the_base_of_the_fine():
    assert read(prepare("04a"), "denda") == (2_000_000,)
    assert list_findings(prepare("04a")) == {"denda-salah-hitung": "periksa"}
    on_part = prepare("04a", {"isian.kontrak.denda": "1/1000 dari nilai bagian kontrak yang terlambat"})
    assert (read(on_part, "denda"), list_findings(on_part)) == ((200_000,), {})


@pytest.mark.parametrize("is_accepted", [True, False])
def test_a_fine_past_the_request_for_the_handover_is_doubted_on_letter_and_payment(is_accepted):
    changes = {"isian.ba-pemeriksaan-hasil.permohonan_tanggal": "2026-11-10", "fakta.hasil_sesuai": is_accepted}
    changes["isian.perhitungan-denda.diserahkan"] = "2026-11-19"
    findings = [found for found in prepare("04a", changes).findings if found.id == "denda-sesudah-pengajuan"]
    papers = {found.tempat[0].split(".")[1] for found in findings}
    assert papers == ({"perhitungan-denda", "ba-pembayaran"} if is_accepted else set())


def test_one_delay_is_not_fined_twice():
    letters = [{"nomor": f"{number}/DENDA", "tanggal": "2026-11-19"} for number in (1, 2)]
    prepared = prepare("04a", {"isian.perhitungan-denda": letters})
    assert read(prepared, "denda") == (2_000_000,)
    with pytest.raises(InputError, match="keterlambatan yang sama"):
        issue(prepared, "perhitungan-denda.2")
    letters[1] |= {"hari": 20}
    with pytest.raises(InputError, match="keterlambatan yang sama"):
        issue(prepare("04a", {"isian.perhitungan-denda": letters}))


def test_a_fine_is_deducted_or_paid_in():
    with pytest.raises(InputError, match=r"Denda Rp2\.000\.000 belum dibayar"):
        issue(prepare_stated("04b"))
    assert "Penyedia menyetor Rp2.000.000,00" in issue(prepare_stated("04b", {f"{ONLY}denda_disetor": 2_000_000}))
    large = prepare_stated("04c", BY_PROGRESS)
    assert read(large, "denda diterima harus_disetor", 1) == (4_925_000, 0, 6_275_000)
    assert "Penyedia menyetor Rp6.275.000,00" in issue(large)


@pytest.mark.parametrize("draft", [{}, {"isian.perhitungan-denda": {"tanggal": "2026-11-30"}}])
def test_a_fine_that_no_payment_deducts_is_reported(draft):
    findings = get_view(prepare("04d", draft)).findings
    held, found = sorted(findings, key=lambda one: one.tingkat != "salah")
    assert "Rp2.000.000" in found.pesan
    assert (held.id, held.tingkat) == ("pembayaran-tanpa-denda", "salah")


def test_a_large_advance_leaves_no_negative_amount():
    advance = {"nomor": "1/UM", "tanggal": "2026-09-07"}
    prepared = prepare("02a", {"isian.kontrak.uang_muka_persen": 97, "isian.ba-uang-muka": advance})
    assert read(prepared, "potongan_uang_muka retensi ppn pph diterima") == (193_806_000, 5_994_000, 0, 0, 0)
    assert "jaminan-pemeliharaan-kurang" in list_findings(prepared)


def test_paying_after_the_budget_year():
    with pytest.raises(InputError, match="tahun anggaran yang sudah berakhir"):
        issue(prepare("06a"), "kuitansi")
    for changes in ({"isian.kuitansi.tahun_beban": 2027}, {"paket.tahun_anggaran": None}):
        assert list_findings(prepare("06a", changes)) == dict.fromkeys(
            ("pembayaran-sesudah-tahun-anggaran", "tabel-pajak-belum-ditinjau"), "periksa"
        )
    assert list_findings(prepare("06b"))["kontrak-melewati-tahun-anggaran"] == "periksa"
    grace = list_findings(prepare("06b", {"isian.adendum-kontrak.sebab": "pemberian kesempatan"}))
    assert grace["pembayaran-sesudah-tahun-anggaran"] == "periksa"
    assert "kontrak-melewati-tahun-anggaran" not in grace


def test_termination_settles_the_advance():
    prepared = prepare_stated("07a")
    assert read(prepared, "bruto potongan_uang_muka diterima harus_disetor") == (59_940_000, 59_940_000, 0, 39_960_000)
    assert "KUITANSI" not in issue(prepared)
    assert "Jaminan pelaksanaan" not in issue(prepared, "pemutusan-kontrak")
    assert "pemutusan-tanpa-usulan-daftar-hitam" in list_findings(prepared)
    with pytest.raises(InputError, match="diputus pada prestasi 30%"):
        issue(prepare("07b"))


def test_a_settlement_of_nothing_requests_no_payment():
    text = issue(prepare_stated("07a"))
    assert "PERHITUNGAN TANPA PEMBAYARAN" in text
    for words in ("sebagai dasar pembayaran", "PERMINTAAN PEMBAYARAN", "sebelum pembayaran dilakukan", "PPh dihitung"):
        assert words not in text
        assert words in issue(prepare_stated("04c", BY_PROGRESS), "ba-pembayaran.1")


def test_a_changed_unit_price_reaches_addendum_and_payment():
    with pytest.raises(InputError, match=r"Rp1\.200\.000, berbeda dari kontrak"):
        issue(prepare_stated("09"), "adendum-kontrak")
    text = issue(prepare_stated("09", {"alasan.adendum-belum-selaras": "Harga baru disepakati"}), "adendum-kontrak")
    assert "semula Rp1.110.000,00, menjadi Rp1.200.000,00" in text
    assert "Rp9.000.000,00" in text
    row = {"uraian": "kursi", "satuan": "unit", "semula": 100, "menjadi": 100, "harga_satuan": 1_200_000}
    addenda = [
        {"tanggal": "2026-10-20", "sebab": "kondisi lapangan", "volume": [row]},
        {"tanggal": "2026-10-27", "sebab": "kondisi lapangan", "volume": [row | {"menjadi": 90}]},
    ]
    assert read(prepare("09", {"isian.adendum-kontrak": addenda}), "bruto") == (108_000_000,)


def test_an_increase_after_the_handover_is_not_paid():
    dates = {"isian.adendum-kontrak.tanggal": "2026-11-28", f"{ONLY}tanggal": "2026-11-30"}
    for paper in ("adendum-kontrak", "ba-pembayaran"):
        with pytest.raises(InputError, match="belum pernah diterima"):
            issue(prepare("09", dates), paper)


def test_a_payment_needs_the_number_of_what_it_deducts():
    assert "isian.ba-uang-muka.nomor" in prepare("07a", {"isian.ba-uang-muka.nomor": None}).form("ba-pembayaran").lacks
    unnumbered = prepare("04a", {"isian.perhitungan-denda.nomor": None})
    assert "isian.perhitungan-denda.nomor" in unnumbered.form("ba-pembayaran").lacks


def test_no_advance_follows_the_last_payment():
    prepared = prepare("04d", {"isian.ba-uang-muka": {"tanggal": "2026-11-25", "nilai": 10_000_000}})
    assert [one.id for one in prepared.form("ba-uang-muka").findings if "sesudah seluruh" in one.pesan]


def test_a_typed_amount_cannot_exceed_the_work_done():
    assert list_findings(prepare("02c", {f"{FIRST}bruto": 150_000_000}))["pembayaran-melebihi-kemajuan"] == "salah"
    assert read(prepare("02c", {f"{FIRST}bruto": 49_950_000}), "persen_dibayar retensi") == (25, 2_497_500)


@pytest.mark.parametrize(
    ("changes", "found"),
    [
        ({f"{FIRST}dibayar_sebelumnya": 10_000_000}, "periksa"),
        ({f"{FIRST}denda": 5_000_000}, "periksa"),
        ({f"{FIRST}lebih_bayar": 1_000_000}, "salah"),
        ({f"{FIRST}pph_persen": 4}, "periksa"),
    ],
)
def test_typed_amounts_are_checked(changes, found):
    assert list_findings(prepare("02c", changes))["pembayaran-salah-hitung"] == found


def test_a_late_advance_cannot_exceed_what_remains():
    advance = {"isian.ba-uang-muka": {"tanggal": "2026-09-28", "nilai": 120_000_000}}
    assert [one.id for one in prepare("02c", advance).form("ba-uang-muka").findings if "melebihi nilai" in one.pesan]


@pytest.mark.parametrize(
    ("number", "changes", "words"),
    [
        ("02c", BY_PROGRESS, "mengembalikan jaminan pemeliharaan kepada Penyedia sebesar Rp9.990.000,00"),
        ("02a", {f"{SECOND}tanggal": "2027-04-19"}, "membayarkan retensi kepada Penyedia sebesar Rp9.990.000,00"),
    ],
)
def test_the_final_handover_returns_what_is_held(number, changes, words):
    final = {"nomor": "FHO", "tanggal": "2027-04-19", "tempat": "Lokasi", "permohonan": "1/P", "perbaikan": []}
    case = prepare_stated(number, changes | {"isian.bast-akhir": final}).typed.to_dict()
    # The day of the handover may still lie ahead, which is asked about.
    assert words in issue_answering(case, lambda answered: issue(OFFICE.prepare(answered), "bast-akhir"))


def test_an_addendum_must_start_from_the_contracts_volume():
    with pytest.raises(InputError, match="berbeda dari kontrak"):
        issue(prepare("09", {"isian.adendum-kontrak.volume[1].semula": 95}), "adendum-kontrak")


class Drawn(NamedTuple):
    """A random contract: its terms, its events in order of date, and what its papers must come to."""

    terms: dict
    events: list
    earned: Decimal
    daily_fine: Decimal
    late_days: int
    received: int | None  # of 100 units; None if it was terminated
    first_paid: list  # the amounts of its first payments

    def prepare(self, events):
        changes = dict(self.terms)
        for event in events:
            changes |= event
        return prepare("02a", changes)


def take_percent(value, percent):
    """A value without sen gives whole rupiah."""
    return (Decimal(value) * percent / 100).quantize(Decimal("0.01" if value % 1 else 1), ROUND_HALF_UP)


def draw_exact_payments(rng, value, months):
    """Yield the entries and the amount of a contract's first payments, which go by months or by a typed amount."""
    paid = 0
    for step in range(1, rng.randint(2, 5) if months else rng.randint(1, 3)):
        share = Decimal(100) * step / months if months else 20 * step + Decimal(rng.randrange(10**5)) / 10**4
        amount = take_percent(value, share) - paid
        rounded = share.quantize(Decimal("0.01"), ROUND_HALF_UP)
        ways = [{"kemajuan": rounded, "bruto": amount}]
        if months:
            ways += [{}, {"bulan_ke": step}, {"kemajuan": rounded}, {"bruto": amount}]
        yield rng.choice(ways), amount
        paid += amount


def draw_contract(rng):
    """Return a contract that may be monthly, amended, late, fined in stages, delivered short, or terminated."""
    start, days = date(2026, 2, 2), iter(range(3, 300, 7))
    deadline = start + timedelta(59)
    value = Decimal(rng.randrange(6_000_000_000, 19_000_000_000)) / 100 if rng.random() < 0.5 else 111_000_000
    terms = {"paket.jenis": rng.choice(["konstruksi", "konstruksi", "barang"]), "tanggal": start}
    terms |= {"penyedia[1].penawaran.harga": value, "isian.ba-pembayaran": None, "isian.bast-pertama": None}
    terms |= {"isian.ba-pemeriksaan-hasil": None, "fakta.hasil_sesuai": None, "isian.kontrak.masa_hari": 60}
    terms |= {f"isian.kontrak.{name}": start for name in ("tanggal", "mulai")}
    terms["isian.kontrak.selesai"] = deadline
    item = {"uraian": "Panel", "kuantitas": 100, "satuan": "unit", "harga_satuan": int(value // 100)}
    terms["isian.kontrak.barang"] = [item]
    months = rng.choice([0, 0, 7, 12])
    if months:
        days_of_work = months * 365 // 12
        deadline = start + timedelta(days_of_work - 1)
        terms |= {"paket.jenis": "jasa-lainnya", "isian.belanja.jenis": "jasa biasa"}
        terms |= {"isian.kontrak.cara_bayar": "bulanan", "isian.kontrak.masa_hari": days_of_work}
        terms["isian.kontrak.selesai"] = deadline
    events, counts, paid = [], {}, []
    signed_value = value

    def add(paper, day=None, more=None, **entries):
        counts[paper] = counts.get(paper, 0) + 1
        place = f"isian.{paper}[{counts[paper]}]"
        events.append({place: {"tanggal": day or start + timedelta(next(days)), **entries}, **(more or {})})

    if rng.random() < 0.6:
        terms["isian.kontrak.uang_muka_persen"] = rng.choice([20, 30, "33,33", 50, 97])
        add("ba-uang-muka")
    for entries, amount in draw_exact_payments(rng, value, months):
        add("ba-pembayaran", **entries)
        paid.append(amount)
    progress = least = max(5, int(sum(paid) * 100 / value) + 1)
    for progress in sorted(rng.sample(range(least, 99), rng.randrange(3))):
        add("ba-pembayaran", kemajuan=progress)
        if rng.random() < 0.4:
            value = int(value * rng.randrange(60, 110) / 100)
            add("adendum-kontrak", sebab="administrasi", nilai_baru=value)
    daily_fine = Decimal(value) / Decimal("1.11") / 1000
    late_days = rng.choice([0, 11, 141])
    day = deadline + timedelta(late_days)
    if late_days:
        for after in sorted(rng.sample(range(1, late_days), rng.randrange(3))):
            interim = deadline + timedelta(after)
            add("perhitungan-denda", interim, diserahkan=interim)
            if rng.random() < 0.5:
                progress = rng.randint(progress, 99)
                add("ba-pembayaran", interim, kemajuan=progress)
    if rng.random() < 0.3:
        done = rng.randrange(100)
        if not late_days:
            day = start + timedelta(next(days))
        add("pemutusan-kontrak", day, tahap="pemutusan", prestasi=done)
        if late_days:
            add("perhitungan-denda", day)
        add("ba-pembayaran", day + timedelta(1))
        return Drawn(terms, events, take_percent(value, done), daily_fine, late_days, None, paid)
    received = rng.choice([100, rng.randrange(40, 100)])
    row = {"uraian": "Panel", "volume_kontrak": "100 unit", "volume_diterima": f"{received} unit", "sesuai": True}
    inspection = {"tanggal": day, "permohonan_tanggal": day, "hasil_periksa": [row]}
    handover = "bast-pertama" if terms["paket.jenis"] == "konstruksi" else "bast"
    add(handover, day, {"isian.ba-pemeriksaan-hasil": inspection, "fakta.hasil_sesuai": True})
    add("penyerahan-ke-pa", day)
    add("perhitungan-denda", day)
    for after in sorted(rng.sample([1, 30, 200], rng.randrange(1, 4))):
        if rng.random() < 0.3 and not any("isian.kontrak.jaminan" in one for one in events):
            bond = {"jenis": "pemeliharaan", "nilai": rng.choice([1_000_000, 11_000_000])}
            bond |= {"mulai": day + timedelta(after), "selesai": day + timedelta(rng.choice([90, 220]))}
            events.append({"isian.kontrak.jaminan": [bond]})
        add("ba-pembayaran", day + timedelta(after))
    # An addendum that lowers the value by just the shortfall has deducted it already.
    is_deducted = abs(value - take_percent(signed_value, received)) <= 1
    earned = value if is_deducted else take_percent(value, received)
    return Drawn(terms, events, earned, daily_fine, late_days, received, paid)


def read_rows(prepared):
    """Return the amounts of each payment by the labels of their rows, from the Word files."""
    papers = {}
    for paper in prepared.render(only=sorted({one.id for one in get_view(prepared).productions} & {*PAYMENTS})):
        assert not re.search(r"-Rp|Rp-|minus", whole_text(paper.content))
        rows = [
            [cell.text for cell in row.cells]
            for one in docx.Document(io.BytesIO(paper.content)).tables
            for row in one.rows
        ]
        papers[paper.id, sum(name == paper.id for name, _ in papers)] = {
            row[-2]: Decimal(row[-1][2:].replace(".", "").replace(",", "."))
            for row in rows
            if len(row) > 1 and row[-2] != ":" and re.fullmatch(r"Rp[0-9.,]+", row[-1])
        }
    return papers


def check_certified(prepared, drawn, seed):
    """The handover and the asset record name what was received."""
    handover = "bast-pertama" if drawn.terms["paket.jenis"] == "konstruksi" else "bast"
    earned = f"Rp{drawn.earned:,.2f}".translate(str.maketrans(",.", ".,"))
    for paper in prepared.render(only=[handover, "penyerahan-ke-pa"]):
        text = whole_text(paper.content)
        assert earned in text, (seed, paper.id)
        assert set(re.findall(r"([0-9]+) unit", text)) <= {str(drawn.received)}, (seed, paper.id)


def check_missed_fine(drawn, seed):
    """Without the last fine letter, a finding names the lateness."""
    letters = [one for one in drawn.events if next(iter(one)).startswith("isian.perhitungan-denda")]
    others = [one for one in drawn.events if one is not letters[-1]]
    assert {"pembayaran-tanpa-denda", "terlambat-tanpa-denda"} & set(list_findings(drawn.prepare(others))), seed


def is_questioned(paper, name):
    """Return whether a paper asks about a bond, or has its own amount checked."""
    place = f"isian.{name.replace('.', '[')}]"
    for warning in paper.peringatan:
        if warning.kode == "belum-dipilih" and warning.tempat[0].startswith("isian.kontrak.jaminan"):
            return True
        if warning.pemeriksaan in FENCES and warning.tempat[0].startswith(place):
            return True
    return False


def check_bond_history(seed):
    """Each paper agrees with the plain account, or asks. After one that differs, the two accounts have parted."""
    history = draw_history(random.Random(seed))
    prepared = prepare("02a", history.changes)
    for statement in history.statements:
        (paper,) = prepared.render([statement.paper])
        found = re.search(rf"(?m){statement.label}\s+Rp([0-9.]+)", whole_text(paper.content))
        printed = int(found[1].replace(".", "")) if found else 0
        asks = is_questioned(paper, statement.paper)
        assert not (statement.is_ordinary and asks), (seed, statement)
        if printed != statement.amount:
            assert statement.may_differ, (seed, statement, printed)
            assert asks, (seed, statement, printed)
            return


def test_a_disowned_replacement_does_not_revive_the_bond_that_it_replaced():
    bond = {"jenis": "pemeliharaan", "penerbit": "Bank Contoh", "nilai": 9_990_000, "selesai": "2027-05-20"}
    bonds = [bond | {"nomor": "J-1"}, bond | {"nomor": "J-2", "sifat": "pengganti"}]
    bonds = [row | {"mulai": "2026-10-01"} for row in bonds]
    letter = {"nomor": "1/SJ", "tanggal": "2026-10-02", "nomor_jaminan": "J-2", "jawaban_penerbit": "tidak benar"}
    assert read(prepare("02b", {"isian.kontrak.jaminan": bonds}), "retensi") == (0,)
    disowned = prepare("02b", {"isian.kontrak.jaminan": bonds, "isian.surat-jaminan": letter})
    assert read(disowned, "retensi") == (9_990_000,)


def test_a_small_bond_does_not_hide_an_unpaid_retention_instalment():
    check_bond_history(160)


@pytest.mark.parametrize("seed", [168, 341])
def test_a_payment_does_not_ask_about_bonds_that_only_an_earlier_one_could_use(seed):
    check_bond_history(seed)


def test_only_papers_that_use_a_kind_of_bond_ask_when_one_was_received():
    """Of four performance bonds the second replaces the first, so the third's place is in doubt."""
    addendum = {"nomor": "1/ADD", "tanggal": "2026-03-02", "sebab": "administrasi", "alamat_baru": "Jalan Baru 2"}
    changes = draw_history(random.Random(112)).changes | {"isian.adendum-kontrak[1]": addendum}
    prepared = prepare("02a", changes)
    assert is_questioned(*prepared.render(["adendum-kontrak.1"]), "adendum-kontrak.1")
    check_bond_history(112)


@sizes("seeds", range(5), draw(range(5, 400), 24))
def test_random_contracts_add_up(seeds):
    for seed in seeds:
        check_bond_history(seed)
        rng = random.Random(seed)
        drawn = draw_contract(rng)
        prepared = drawn.prepare(drawn.events)
        papers = read_rows(prepared)

        def total(pattern, papers=papers):
            return sum(one for rows in papers.values() for label, one in rows.items() if re.match(pattern, label))

        kept = total("Retensi yang ditahan") - total("Retensi yang dibayarkan")
        net = total("Jumlah yang diterima") - total("Jumlah yang disetor")
        fined = total("Denda keterlambatan")
        assert kept >= 0, seed
        for at, amount in enumerate(drawn.first_paid):
            assert papers["ba-pembayaran", at]["Prestasi yang dibayar sekarang"] == amount, seed
        assert "pembayaran-melebihi-kemajuan" not in list_findings(prepared), seed
        assert net + total("PP[Nh] ") + fined + kept == drawn.earned, seed
        assert abs(fined - drawn.daily_fine * drawn.late_days) < 2, seed  # each of three letters is rounded
        assert "pembayaran-tanpa-denda" not in list_findings(prepared), seed
        if drawn.late_days:
            check_missed_fine(drawn, seed)
        if drawn.received:
            check_certified(prepared, drawn, seed)
        first = 1 + next(at for at, one in enumerate(drawn.events) if "isian.ba-pembayaran[1]" in one)
        before = read_rows(drawn.prepare(drawn.events[: rng.randint(first, len(drawn.events))]))
        assert before == {key: papers[key] for key in before}, seed
