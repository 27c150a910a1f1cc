"""Edits of the first samples, and what their papers must then say. Nothing here asks the program."""

import re
from datetime import date, timedelta
from pathlib import Path
from random import Random

import yaml

FOLDER = Path(__file__).parents[3] / "samples/mulai"
SAMPLES = sorted(file.stem for file in FOLDER.glob("*-*.yaml"))
MILIAR = 10**9
MONTHS = (
    "Januari", "Februari", "Maret", "April", "Mei", "Juni", "Juli", "Agustus", "September", "Oktober", "November",
    "Desember",
)  # fmt: skip
CHOICES = {
    "jenis": ("barang", "konstruksi", "jasa-lainnya", "konsultansi"),
    "tahap_gugur": ("administrasi", "harga", "kualifikasi"),
    "metode_pemilihan": ("Tender, harga terendah sistem gugur", "Tender, pascakualifikasi, sistem nilai"),
    "npwp": ("00.222.333.4-735.000", "00.999.111.2-735.000"),
    "tahun_anggaran": (2019, 2021),
    "sop": (),
}


def load_sample(name):
    return yaml.safe_load((FOLDER / f"{name}.yaml").read_text("utf-8"))


def list_values(value, place=""):
    """Yield the place and value of every scalar."""
    if isinstance(value, dict):
        for key, inner in value.items():
            yield from list_values(inner, f"{place}.{key}".lstrip("."))
    elif isinstance(value, list):
        for number, inner in enumerate(value, 1):
            yield from list_values(inner, f"{place}[{number}]")
    else:
        yield place, value


def read_amount(text):
    return int(re.sub(r"\D", "", text))


def write_amount(amount):
    return f"Rp{amount:,}".replace(",", ".")


def spell(value):
    """Return a value as a paper prints it."""
    if isinstance(value, date):
        return f"{value.day} {MONTHS[value.month - 1]} {value.year}"
    return str(value)


def list_edits(name):
    """Yield each place of a sample with each of its new values."""
    values = dict(list_values(load_sample(name)))
    for place, old in values.items():
        for new in dict.fromkeys(_vary(place, values, Random(f"{name} {place}"))):
            if new != old:
                yield place, new


def _vary(place, values, random):
    old, key = values[place], place.rpartition(".")[2]
    if key in CHOICES:
        return CHOICES[key]
    if isinstance(old, date):
        steps = (-1, 1, random.randint(2, 6), -7 * random.randint(1, 4), 7 * random.randint(1, 4))
        days = [old + timedelta(step) for step in steps]
        if place.startswith(("daftar_hitam", "fakta")):
            days += [values["tanggal"] + timedelta(step) for step in (-1, 0, 1)]
        return days
    if isinstance(old, int):
        return range(5)
    if old.startswith("Rp"):
        limits = [read_amount(text) for at, text in values.items() if at != place and str(text).startswith("Rp")]
        if key == "pagu":
            limits = [read_amount(values["paket.hps"]), 10 * MILIAR, 100 * MILIAR]
        return [write_amount(limit + step) for limit in limits for step in (-1, 0, 1)]
    return _vary_text(old, random)


def _vary_text(old, random):
    if old in ("ya", "tidak"):
        return ("ya", "tidak")
    if old[0].isdigit():
        return [re.sub(r"\d(?=\D|$)", lambda digit: str(int(digit[0]) ^ 1), old, count=1)]
    return [f"{old} {random.choice(('Meratus', 'Barito & Tabalong', 'Sanggam'))}"]


def expect(case):
    """Return a case's decisions, and pairs of a paper and words that it must hold. `|` ends a cell or paragraph."""
    by_sop = {"tender-seleksi": _tender, "registrasi-penyedia": _blacklist, "registrasi-auditor": _audit}
    return by_sop[case["sop"]](case)


def _tender(case):
    count, package = case["fakta"]["jumlah_penawaran"], case["paket"]
    decisions = {"kuorum-penawaran": "terpenuhi" if count >= 3 else "kurang"}
    if count < 3:
        count = case["fakta"].get("jumlah_penawaran_perpanjangan")
        if count is None:
            return decisions, []
        decisions["kuorum-penawaran-perpanjangan"] = "terpenuhi" if count >= 3 else "gagal"
    listed = len(case["penyedia"])
    if count < 3:
        return decisions, [("ba-tender-gagal", f"perpanjangan waktu terdapat {one} (") for one in (count, listed)]
    is_above = read_amount(package["pagu"]) > (10 if package["jenis"] == "konsultansi" else 100) * MILIAR
    decisions["penetap-pemenang"] = "pa-kpa" if is_above else "pokja"
    setter = "Pengguna Anggaran" if is_above else "Kelompok Kerja"
    words = [("ba-evaluasi", f" {one} (") for one in (count, listed)]
    words.append(("ba-penetapan-pemenang", f"sehingga pemenang ditetapkan oleh {setter}"))
    return decisions, words + _award(case)


def _award(case):
    passed = [one for one in case["penyedia"] if one["penawaran"].get("memenuhi") == "ya"]
    passed.sort(key=lambda one: read_amount(one["penawaran"]["harga"]))
    prices = [read_amount(one["penawaran"]["harga"]) for one in passed]
    is_lowest_price = "terendah" in case["paket"]["metode_pemilihan"]
    if len(set(prices)) < len(prices) or prices[-1] > read_amount(case["paket"]["hps"]) or not is_lowest_price:
        return [("ba-evaluasi", "<these bids have no lawful ranking>")]
    winner = passed[0]["nama"]
    words = [("ba-evaluasi", f"peringkat pertama adalah {winner} dengan"), ("bahp", f"Pemenang|Nama|:|{winner}|")]
    words.append(("ba-klarifikasi-negosiasi", f"Peserta|Nama|:|{winner}|"))
    for paper in ("ba-penetapan-pemenang", "pengumuman-pemenang"):
        words += [(paper, f"Pemenang|Nama|:|{winner}|"), (paper, f"Penetapan|:|{write_amount(prices[0])},00")]
        words += [(paper, f"|{rank}|{one['nama']}|") for rank, one in enumerate(passed[1:], 2)]
    if case["fakta"].get("ada_sanggah") == "tidak":
        words.append(("laporan-hasil-pemilihan", f"Pemenang|Nama|:|{winner}|"))
    return words


def _blacklist(case):
    firm, entry, day = case["penyedia"][0], case["daftar_hitam"][0], case["isian"]["hasil-daftar-hitam"]["tanggal"]
    is_listed = firm["npwp"] == entry["npwp"] and entry["mulai"] <= day <= entry["selesai"]
    value = "masuk" if is_listed else "tidak-masuk"
    sentence = f"{firm['nama']} dengan NPWP {firm['npwp']} {value.replace('-', ' ')} dalam daftar hitam"
    return {"daftar-hitam": value}, [("hasil-daftar-hitam", sentence), ("hasil-daftar-hitam", spell(day))]


def _audit(case):
    if case["fakta"]["berkas_lengkap"] == "tidak":
        return {}, []
    start, stated = case["isian"]["surat-info-akun"]["tanggal"], case["fakta"].get("masa_audit_selesai")
    end = stated or start + timedelta(30)
    days = f"|sejak akun dibuat pada {spell(start)} sampai dengan {spell(end)}"
    period = days if start <= end else "<it ends before it starts>"
    return {"masa-audit": "sesuai-surat-tugas" if stated else "default-30-hari"}, [("surat-info-akun", period)]
