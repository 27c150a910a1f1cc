"""In every sample, no two papers disagree on one fact at one date. The facts are read from the Word files."""

import re
from collections import defaultdict
from pathlib import Path

import pytest

from pbj_rules import Office
from tests.documents.reading_word import W, body_of, text_of
from tests.support.covering_samples import FILLED, SAMPLES

DAY, MONEY = r"\d{1,2} [A-Z][a-z]+ \d{4}", r"Rp[\d.]+,\d\d"
# A pattern's last group is the value; a group before it says of what.
CONSTANT = {
    "paket": r"^(Nama Paket|Kode RUP|Tahun Anggaran|Jenis Pengadaan|Sumber Dana|Perangkat Daerah) \| : \| ([^|\n]+)$",
    "anggaran": rf"^(?:Nilai )?(?:Total )?(Pagu|HPS)(?: Anggaran)? \| : \| ({MONEY})",
    "tanggal naskah": rf"Nomor (\S+/\S+) tanggal ({DAY})",
    "identitas": r"^Nama(?: Penyedia| Perusahaan)? \| : \| (.+)\n(?:NIP|NPWP) \| : \| (.+)$",
    "mulai": rf"(?:^Masa Pelaksanaan \|.*?(?={DAY} sampai)|Tanggal mulai kerja: )({DAY})",
}
AMENDABLE = {
    "nilai": rf"(?:^(?:\S+ \| )?Nilai [Kk]ontrak \| (?:: \| )?|Kontrak Nomor .* dengan nilai "
    rf"|^Nilai perolehan seluruhnya \| |yang diterima, \S+ dari )({MONEY})",
    "masa": r"(?:^Masa Pelaksanaan \| : \| |^Waktu (?:penyelesaian|pengiriman): .*selama )(\d+) \(",
    "selesai": r"(?:^Masa Pelaksanaan \|.* sampai dengan |sudah selesai pada tanggal |\| Tanggal selesai \| "
    rf"|sudah diterima paling lambat tanggal )({DAY})",
    "adendum": r"^Perubahan Kontrak \| : \| (.+)$",
}
AMENDED_TO = {
    "nilai": rf"Nilai kontrak .*diubah menjadi ({MONEY})",
    "selesai": rf"\| Tanggal selesai \| {DAY} \| ({DAY})",
}
VOLUME_HEADINGS = ("Volume", "Volume Kontrak", "Kuantitas", "Kontrak", "Semula")


def read_blocks(content):
    """Return a paper's paragraphs and tables, each as rows of cells."""
    return [
        [[text_of(cell).replace("\xa0", " ") for cell in row.findall(f"{W}tc")] for row in block.findall(f"{W}tr")]
        or [[text_of(block).replace("\xa0", " ")]]
        for block in body_of(content)
    ]


def find_facts(patterns, blocks):
    text = "\n".join(" | ".join(row) for block in blocks for row in block)
    for fact, pattern in patterns.items():
        for found in re.finditer(pattern, text, re.MULTILINE):
            if "[" not in "".join(found.groups()):  # a blank states nothing
                yield (fact, *found.groups()[:-1]), found.groups()[-1]


def find_volumes(headings, blocks):
    for head, *rows in blocks:
        for at in (at for at, heading in enumerate(head) if heading in headings):
            for row in rows:
                if len(row) == len(head) and (number := re.match(r"\d[\d.,]*", row[at])):
                    yield ("volume", row[1]), number[0]


def collect_statements(office, file):
    """Return the papers that state each value of each fact. A fact of the contract holds until the next addendum."""
    case = office.engine.read(file)
    papers, dates = office.render(case), {}
    for kind, typed in case.isian.items():
        for paper, entries in zip(
            [one for one in papers if one.id == kind],
            typed if isinstance(typed, list | tuple) else [typed],
            strict=False,
        ):
            dates[paper.name] = (entries or {}).get("tanggal")
    addenda = [paper.name for paper in papers if paper.id == "adendum-kontrak"]
    stated = defaultdict(lambda: defaultdict(list))
    for paper in papers:
        blocks, day = read_blocks(paper.content), dates.get(paper.name) or case.tanggal
        period = sum(dates[name] <= day for name in addenda if name != paper.name)
        facts = {None: list(find_facts(CONSTANT, blocks)), period: list(find_facts(AMENDABLE, blocks))}
        if facts[period] or paper.id in ("kontrak", "spk"):
            facts[period] += find_volumes(VOLUME_HEADINGS, blocks)
        if paper.name in addenda:
            facts[period + 1] = [*find_facts(AMENDED_TO, blocks), *find_volumes(["Menjadi"], blocks)]
        for when, found in facts.items():
            for fact, value in found:
                # A payment in a later year is charged to that year's funds.
                is_later_source = "Sumber Dana" in fact and day.year > case.paket["tahun_anggaran"]
                stated[(day.year if is_later_source else when, *fact)][value].append(paper.id)
    return stated


@pytest.fixture(scope="module")
def example():
    return Office.open()


# A sample without entries prints no dates, numbers or contract.
@pytest.mark.parametrize("file", [SAMPLES[name] for name in FILLED], ids=lambda file: file.stem)
def test_no_two_papers_disagree_on_one_fact_at_one_date(example, file):
    stated = collect_statements(example, file)
    assert {fact: dict(values) for fact, values in stated.items() if len(values) > 1} == {}


def test_every_pattern_compares_several_papers_of_the_road_sample(example):
    stated = collect_statements(example, Path("samples/proses-utama/pengadaan-lengkap-jalan.yaml"))
    compared = {fact[1] for fact, values in stated.items() if any(len(set(ids)) > 1 for ids in values.values())}
    assert compared == {*CONSTANT, *AMENDABLE, "volume"}
    assert {"penyerahan-ke-pa", "ba-pembayaran", "bast-pertama"} <= {*stated[2, "nilai"]["Rp2.795.100.000,00"]}
    assert {"penyerahan-ke-pa", "ba-pemeriksaan-hasil"} <= {
        *stated[2, "volume", "Galian untuk selokan drainase"]["1.350"]
    }
