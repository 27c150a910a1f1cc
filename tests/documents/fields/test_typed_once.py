"""What the program can know, nobody types: the samples that hold only the rest give the same final papers."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import Any, Final

import pytest

from pbj_rules import Case, Office, Paper, Result
from pbj_rules.documents.fields.declared import BIDDERS, Entry
from pbj_rules.inputs import read_file
from pbj_rules.inputs.places import values_at_places, with_values
from pbj_rules.runtime.resources import samples_directory
from pbj_rules.values.formatting import MONTHS
from tests.documents.reading_word import W, body_of, text_of
from tests.support.trials import subset

SAMPLES: Final = samples_directory() / "proses-utama"
# What is typed of a complete sample, and how many values that may be.
TYPED: Final = {
    "seleksi-yang-diketik": ("pengadaan-lengkap-konsultansi", 174),  # one is the law, three are the bids' results
    "tender-yang-diketik": ("pengadaan-lengkap-barang", 173),  # one is the law, two are the supplier's dates
}
# What is asked instead of guessed, and is counted apart: the kind of purchase, the winner's PKP status, the handover.
ANSWERS: Final = re.compile(r"isian\.belanja\.jenis|penyedia\[\d+\]\.pkp|isian\.bast\.tanggal")
MOST_ANSWERS: Final = 3
# The complete samples type their officials. These are the posts that the profile gives the same people.
POSTS: Final = {
    "ppk": "Kepala Bidang Sumber Daya Kesehatan",
    "pjphp_pphp": "Kepala Subbagian Umum dan Kepegawaian",
}
_MONTH: Final = "|".join(MONTHS)
_DAY: Final = re.compile(
    rf"\b\d{{1,2}} (?:{_MONTH}) \d{{4}}|\b\d\d/\d\d/\d{{4}}|\b(?:Senin|Selasa|Rabu|Kamis|Jumat|Sabtu|Minggu)\b"
    rf"|tanggal [a-z ]+ bulan (?:{_MONTH}) tahun dua ribu dua puluh(?: satu)?"
)
_NUMBER: Final = re.compile(r"[\w.-]+(?:/[\w.-]+){2,}|\b\d+ (?:Tahun|TAHUN) \d{4}\b")


@cache
def office() -> Office:
    return Office.open()


@cache
def made(sample: str) -> tuple[Case, Result, tuple[Paper, ...]]:
    """The final papers of a sample, numbered by a register that has given none before."""
    file = read_file(SAMPLES / f"{sample}.yaml").plain()
    posts = {f"pejabat.{role}.jabatan": post for role, post in POSTS.items() if role in file.get("pejabat", {})}
    file.get("pejabat", {}).pop("pejabat_penandatangan_kontrak", None)  # the PPK signs, as in the profile
    case = office().engine.read(with_values(file, posts))
    result = office().engine.evaluate(case)
    return case, result, office().render(case, final=True)


def words(paper: Paper) -> list[str]:
    """What a paper says, without its numbers and days; a row of a table that tells a day belongs to the schedule."""
    body = body_of(paper.content)
    dated = {row for row in body.iter(f"{W}tr") if any(_DAY.search(text_of(one)) for one in row.iter(f"{W}p"))}
    told = [text_of(one) for one in body.iter(f"{W}p") if dated.isdisjoint(one.iterancestors(f"{W}tr"))]
    told = [re.sub(r"^(Batas akhir .*?\d{4}) pukul [\d.]{5} WITA", r"\1", text) for text in told]  # of a typed schedule
    return [_NUMBER.sub("…", _DAY.sub("…", text)) for text in told]


def values(written: Any) -> list[Any]:
    """Every scalar of a file."""
    if isinstance(written, Mapping | list):
        inner = written.values() if isinstance(written, Mapping) else written
        return [value for one in inner for value in values(one)]
    return [written]


def outcomes(entries: Sequence[Entry], said: Any, path: str) -> Iterator[tuple[str, Any]]:
    """What officials answer for, by place."""
    if isinstance(said, list | tuple):
        for number, row in enumerate(said, 1):
            yield from outcomes(entries, row, f"{path}[{number}]")
        return
    for entry in entries:
        value = (said or {}).get(entry.name)
        if entry.columns:
            yield from outcomes(entry.columns, value, f"{path}.{entry.name}")
        elif entry.is_outcome and value is not None:
            yield f"{path}.{entry.name}", value


@pytest.mark.parametrize("sample", TYPED)
def test_what_remains_to_be_typed_is_little(sample: str) -> None:
    typed = read_file(SAMPLES / f"{sample}.yaml").plain()
    answers = [place for place, _ in values_at_places(typed) if ANSWERS.fullmatch(place)]
    assert len(answers) <= MOST_ANSWERS, answers
    counts = {part: len(values(written)) for part, written in typed.items()}
    assert sum(counts.values()) - len(answers) <= TYPED[sample][1], counts


@pytest.mark.parametrize("sample", subset(TYPED, slice(1)))
def test_it_is_decided_as_the_complete_sample_is(sample: str) -> None:
    (_, result, _), (_, complete, _) = made(sample), made(TYPED[sample][0])
    assert (result.status, result.jalur) == (complete.status, complete.jalur)
    assert [(one.id, one.nilai) for one in result.keputusan] == [(one.id, one.nilai) for one in complete.keputusan]


@pytest.mark.parametrize("sample", TYPED)
def test_its_final_papers_say_the_same_but_for_numbers_and_days(sample: str) -> None:
    (*_, papers), (*_, complete) = made(sample), made(TYPED[sample][0])
    assert [one.name for one in papers] == [one.name for one in complete]
    for paper, other in zip(papers, complete, strict=True):
        assert words(paper) == words(other), paper.name


@pytest.mark.parametrize("sample", TYPED)
def test_every_outcome_is_typed(sample: str) -> None:
    fields = office().templates.fields

    def typed(case: Case) -> dict[str, Any]:
        found = dict(outcomes(BIDDERS, case.penyedia, "penyedia"))
        for number, firm in enumerate(case.penyedia, 1):  # a rank or a score states a pass, too
            if {"peringkat", "nilai_teknis"} & firm.get("penawaran", {}).keys():
                found[f"penyedia[{number}].penawaran.memenuhi"] = True
        for paper, said in case.isian.items():
            computed = {one.name for one in fields.papers[paper].derived} if paper in fields.papers else set()
            entries = [entry for entry in fields.entries_of(paper) if entry.columns or entry.name not in computed]
            found |= outcomes(entries, said, f"isian.{paper}")
        return found

    assert typed(made(sample)[0]) == typed(made(TYPED[sample][0])[0])
