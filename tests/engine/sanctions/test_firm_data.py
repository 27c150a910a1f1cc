"""The blacklist gives a firm answer only from firm data: not from a slip, a remark or half-converted dates."""

import json
from contextlib import nullcontext
from random import Random
from string import ascii_lowercase

import openpyxl
import pytest
from openpyxl.styles import Font

from pbj_rules import InputError
from pbj_rules.bulk.listed import read_blacklist
from pbj_rules.cli.main import main
from pbj_rules.engine.case.model import written_value
from pbj_rules.engine.sanctions.index import Index
from tests.engine.sanctions.firms import ENTRY, FIRM, INPUTS, OFFICE, registration, verdict

CLEAR, ASKED, LISTED = "tidak-masuk", "tanya", "masuk"
REMARKED = {**ENTRY, "keterangan": "sedang digugat"}
REASON = {"daftar-hitam-dibantah": "Dicabut dengan Keputusan Nomor 9/2026"}
WORDS = [
    "abadi", "agung", "anugerah", "bangun", "baru", "berkah", "bersama", "bina", "bintang", "borneo", "buana", "bumi",
    "cahaya", "cipta", "daya", "delta", "fajar", "gemilang", "graha", "harapan", "indah", "inti", "jaya", "karsa",
    "karya", "kencana", "konstruksi", "lestari", "maju", "makmur", "mandiri", "mega", "mitra", "mulia", "nusa",
    "nusantara", "perkasa", "permata", "persada", "pratama", "prima", "putra", "rezeki", "sarana", "sejahtera",
    "sejati", "sentosa", "sinar", "sukses", "sumber", "surya", "teknik", "utama", "wijaya",
]  # fmt: skip
OWNERS = [
    "aditya", "ahmad", "amanah", "arjuna", "banjar", "barito", "bayu", "candra", "dewi", "dharma", "fitri", "hidayah",
    "ilham", "kalimantan", "kartika", "meratus", "mentari", "mutiara", "nabila", "paringin", "rahmat", "ramadhan",
    "sakti", "samudra", "satria", "tabalong", "tunas", "wahyu", "yudha", "zahra",
]  # fmt: skip


def evaluate(case):
    return OFFICE.engine.evaluate(OFFICE.engine.read(case)).to_dict()


@pytest.mark.parametrize(
    ("file", "verdicts", "quoted"),
    [
        ("1a-hitam-salah-ketik.csv", [ASKED] * 3 + [CLEAR] * 3, {1: "Contho", 2: "Kontruksi", 3: "PTANDAI"}),
        ("1b-hitam-tanggal-campur.xlsx", [CLEAR] * 3 + [LISTED, ASKED, ASKED], {5: "tertukar", 6: "12 Januari 2026"}),
        (
            "1c-hitam-keterangan.csv",
            [CLEAR] * 3 + [ASKED] * 3,
            {4: "dicabut", 5: "PTUN", 6: "diperpanjang"},
        ),
    ],
)
def test_a_batch_asks_where_the_list_is_doubtful_and_quotes_the_row(tmp_path, file, verdicts, quoted):
    out = tmp_path / "hasil.jsonl"
    assert (
        main(["batch", str(INPUTS / "1-pemohon.jsonl"), "--daftar-hitam", str(INPUTS / file), "--out", str(out)]) == 0
    )
    results = [json.loads(line) for line in out.read_text("utf-8").splitlines()]
    assert [verdict(one) for one in results] == verdicts
    for number, words in quoted.items():
        assert words in " ".join(results[number - 1]["peringatan"])


def read_entries(tmp_path, text):
    (file := tmp_path / "hitam.csv").write_text(text, "utf-8")
    return written_value(read_blacklist(file)[0].entries)


@pytest.mark.parametrize(
    ("headings", "cells", "expected"),
    [
        (",Ket.", ",diperpanjang", ASKED),
        (",Catatan PPK,Keterangan", ",,diperpanjang", ASKED),
        (",Keterangan", ",-", CLEAR),
        (",Provinsi", ",Kalimantan Selatan", CLEAR),
    ],
)
def test_an_ended_entry_is_a_doubt_only_with_a_remark(tmp_path, headings, cells, expected):
    rows = f"Nama,NPWP,Mulai,Selesai{headings}\n{FIRM['nama']},{FIRM['npwp']},2025-01-05,2026-01-05{cells}\n"
    assert verdict(evaluate(registration(daftar_hitam=read_entries(tmp_path, rows)))) == expected


def test_converted_dates_that_were_saved_as_csv_are_still_a_doubt(tmp_path):
    rows = "Nama,NPWP,Mulai,Selesai\nCV Lain,,23/06/2025,23/06/2026\n"
    rows += f"{FIRM['nama']},{FIRM['npwp']},2025-03-11,2026-03-11\n"
    assert verdict(evaluate(registration(daftar_hitam=read_entries(tmp_path, rows)))) == ASKED


def test_a_struck_row_is_quoted(tmp_path):
    book = openpyxl.Workbook()
    for row in (("Nama", "NPWP", "Mulai", "Selesai"), ENTRY.values(), ("CV Lain", "", "2026-01-01", "2027-01-01")):
        book.active.append(list(row))
    book.active["A2"].font = Font(strike=True)
    book.save(tmp_path / "hitam.xlsx")
    entries = written_value(read_blacklist(tmp_path / "hitam.xlsx")[0].entries)
    assert [entry.get("dicoret") for entry in entries] == [True, None]
    result = evaluate(registration(daftar_hitam=entries))
    assert verdict(result) == LISTED
    assert "barisnya dicoret" in " ".join(result["peringatan"])


@pytest.mark.parametrize("mark", [{"keterangan": "sedang digugat"}, {"dicoret": True}])
def test_a_running_sanction_with_a_remark_is_denied_only_with_a_reason(mark):
    denied = registration(daftar_hitam=[ENTRY | mark], fakta={"masuk_daftar_hitam": False})
    with pytest.raises(InputError, match="daftar-hitam-dibantah"):
        evaluate(denied)
    case = OFFICE.engine.read(denied | {"alasan": REASON})
    assert verdict(evaluate(case)) == CLEAR
    assert {one.id: one.alasan for one in OFFICE.check(case)} == REASON


@pytest.mark.parametrize(("entries", "is_enough"), [([REMARKED], True), ([ENTRY], False), ([REMARKED, ENTRY], False)])
def test_a_reason_without_a_decree_is_enough_only_if_every_sanction_has_a_remark(entries, is_enough):
    reason = {"daftar-hitam-dibantah": "Sudah tidak tayang di portal"}
    denied = registration(daftar_hitam=entries, fakta={"masuk_daftar_hitam": False}, alasan=reason)
    with nullcontext() if is_enough else pytest.raises(InputError, match="bertentangan"):
        assert verdict(evaluate(denied)) == CLEAR


def test_a_slip_is_a_doubt_for_a_bidder_without_an_npwp_but_not_where_two_differ():
    index = Index([{"nama": "CV Sumber Makmru", "npwp": "03.333.444.5-735.000"}])
    assert list(index.find({"nama": "CV Sumber Makmur"})) == [0]
    assert index.find({"nama": "CV Sumber Makmur", "npwp": FIRM["npwp"]}) == {}


def draw_names(random, count):
    names = {}
    while len(names) < count:
        words = [random.choice(OWNERS + WORDS), *random.sample(WORDS, 2)]
        names[" ".join(words).title()] = random.choice(["PT", "CV", "CV", "UD"])
    return [f"{form} {name}" for name, form in names.items()]


def list_slips(random, name):
    """Return one slip of each kind: a letter lost, added, changed or swapped, a word lost, and a space lost."""
    at, letter, words = random.randrange(len(name) - 1), random.choice(ascii_lowercase), name.split()
    lost = random.randrange(1, len(words))
    return [
        name[:at] + name[at + 1 :],
        name[:at] + letter + name[at:],
        name[:at] + letter + name[at + 1 :],
        name[:at] + name[at + 1] + name[at] + name[at + 2 :],
        " ".join(words[:lost] + words[lost + 1 :]),
        name.replace(" ", "", 1),
    ]


def test_one_slip_is_never_cleared_and_few_unrelated_firms_are_asked_about():
    random = Random(46)
    names = draw_names(random, 6000)
    listed, unrelated = names[:1000], names[1000:]
    cleared = []
    for slipped in zip(*(list_slips(random, name) for name in listed), strict=True):
        index = Index([{"nama": name} for name in slipped])
        cleared += [slipped[at] for at, name in enumerate(listed) if at not in index.find(FIRM | {"nama": name})]
    index = Index([{"nama": name} for name in listed])
    asked = [name for name in unrelated if index.find(FIRM | {"nama": name})]
    print(f"cleared {len(cleared)} of 6000 slips; asked about {len(asked)} of {len(unrelated)} unrelated firms")
    assert cleared == []
    assert len(asked) < len(unrelated) / 100
