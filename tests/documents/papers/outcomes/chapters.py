"""Writes the book's chapter on an SOP, in Indonesian Markdown."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tests.documents.papers.outcomes.choosing import Outcome, list_values
from tests.documents.papers.outcomes.reading import Reading
from tests.documents.papers.outcomes.showing import Shown, show_decision
from tests.documents.papers.outcomes.stories import LAWS
from tests.documents.papers.outcomes.walks import OFFICE

_PREFACE = (
    "Untuk setiap hasil keputusan: naskah yang mencatatnya, dan kalimat yang membedakannya dari hasil lainnya.\n"
    "Kasusnya rekaan, dan sesudah hasil itu berjalan seperti biasa sampai akhir. Tabel isian tidak dikutip;\n"
    "‹…› dan Rp… menggantikan yang diketik staf atau berbeda pada setiap paket."
)
# How the sentences start that say nothing of an outcome.
_FORMAL = (
    "Nomor", "Tanggal ‹", "Paringin,", "Sifat:", "Lampiran", "Peraturan ", "Kode ", "Perangkat Daerah:", "Sumber Dana:",
    "Demikian", "Atas perhatian",
)  # fmt: skip
_PACKAGE_VALUES = ("Pagu Anggaran:", "Harga Perkiraan Sendiri:", "HPS:")
_SHORT = 14  # sentences


def write_chapter(sop: str) -> str:
    tables = [OFFICE.engine.regulations[law].sop.get(sop) for law in LAWS]
    tables = [table for table in tables if table is not None]
    headings = {}
    for table in reversed(tables):  # the latest law has most decisions, so it sets their order
        for row in table.baris.values():
            for decision in row.keputusan:
                headings.setdefault(decision.id, f"## {decision.judul}\n\nKeputusan `{decision.id}`, baris {row.id}.")
    parts = [f"# {tables[0].sebutan}", _PREFACE]
    for decision, heading in headings.items():
        parts.append(heading)
        parts += _write_decision(sop, decision)
    return "\n\n".join(parts) + "\n"


def _write_decision(sop: str, decision: str) -> Iterator[str]:
    """Yield each outcome's heading and entries. Laws under which it reads the same share an entry."""
    entries: dict[Outcome, dict[str, list[str]]] = {}
    for law, described in LAWS.items():
        if decision not in list_values(law, sop):
            continue
        shown = show_decision(law, sop, decision)
        for one in shown:
            by_text = entries.setdefault(one.outcome, {})
            by_text.setdefault(_write_entry(one, shown), []).append(described["name"])
    for outcome, by_text in entries.items():
        yield f"### {outcome}"
        for text, laws in by_text.items():
            named = "Semua peraturan" if len(laws) == len(LAWS) else ", ".join(laws)
            yield f"**{named}.** {text}"


def _write_entry(one: Shown, shown: Sequence[Shown]) -> str:
    lines = [f"Status kasus: {one.rendered.status}.", ""]
    for reading in one.readings.values():
        lines.append(f"- {reading.title} (`{reading.paper}`)")
        lines.append(f"  - Kop: {reading.letterhead}. Penanda tangan: {'; '.join(reading.signers) or 'tidak ada'}.")
        lines += [f"  - {line}" for line in _quote_paper(reading, one, shown)]
    if not one.readings:
        lines.append(f"- Tanpa naskah. {one.outcome.reason or 'ALASANNYA TIDAK DISEBUT.'}")
    return "\n".join(lines)


def _quote_paper(reading: Reading, one: Shown, shown: Sequence[Shown]) -> list[str]:
    """Return the sentences that the same paper lacks under some other outcome, or all of a short paper of its own."""
    others = [other for other in shown if other is not one]
    recording = [other.readings[reading.paper] for other in others if reading.paper in other.readings]
    if recording:
        return _quote_differences(reading, recording) or ["Tidak ada kalimat yang khusus untuk hasil ini."]
    produced = [other.rendered.find_reading(reading.paper) for other in others]
    produced = [other for other in produced if other is not None]
    sentences = [sentence for sentence in reading.sentences if not sentence.startswith(_FORMAL + _PACKAGE_VALUES)]
    quoted = []
    if produced:
        quoted = _quote_differences(reading, produced)
    elif len(sentences) <= _SHORT or one.outcome.triggers(reading.paper):
        quoted = _quote(sentences)
    return quoted or ["Tidak dikutip: naskah ini tidak mencatat hasil lain keputusan ini."]


def _quote_differences(reading: Reading, others: Sequence[Reading]) -> list[str]:
    # Beside a paper that stops early, nearly every sentence would differ.
    comparable = [other for other in others if 3 * len(other.sentences) > 2 * len(reading.sentences)]
    common = set(reading.sentences)
    for other in comparable or others:
        common &= set(other.sentences)
    return _quote([sentence for sentence in reading.sentences if sentence not in common])


def _quote(sentences: Sequence[str]) -> list[str]:
    return [f"“{sentence}”" for sentence in sentences if not sentence.startswith(_FORMAL)]
