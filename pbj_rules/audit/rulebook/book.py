"""The rule book: the regulation's row beside the rule, the parameters, the interpretations, the register."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Final

from attrs import frozen

from pbj_rules.documents.charts.printed import PrintedRow, PrintedTable
from pbj_rules.documents.checks.telling import ToldCheck
from pbj_rules.engine.explanation.departures import BESIDE, ENDED, Departures, when_in_force, with_links
from pbj_rules.engine.explanation.facts import describe_calculation, describe_cells, possible_answers
from pbj_rules.engine.explanation.paragraphs import (
    Look,
    Paragraph,
    Span,
    Style,
    Table,
    TableRow,
    anchor_of,
    join_spans,
    plain,
)
from pbj_rules.engine.explanation.periods import describe_period
from pbj_rules.engine.explanation.rules import RuleTeller, short_title
from pbj_rules.engine.language.saying import say_value
from pbj_rules.engine.regulation.citations import Basis, Citation
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.engine.regulation.vocabulary import Anomaly, Collection, Parameter
from pbj_rules.engine.result import Bunyi
from pbj_rules.runtime.resources import LAYER_NAME

__all__ = ["Block", "Figure", "book_blocks"]

_PARAMETERS, _DEPARTURES, _READINGS = "bab_parameter", "bab_pengecualian", "bab_tafsir"
_REGISTER, _FACTS, _CHECKS, _LAW = "bab_register", "bab_fakta", "bab_pemeriksaan", "bab_hukum"
_CHAPTERS: Final = {
    _PARAMETERS: "Parameter",
    _DEPARTURES: "Berbeda dari Perbup menurut hukum nasional",
    _READINGS: "Daftar tafsir",
    _REGISTER: "Register anomali",
    _FACTS: "Pertanyaan kepada pengisi",
    _CHECKS: "Pemeriksaan silang atas berkas paket",
    _LAW: "Bunyi hukum nasional",
}
_HOW: Final = (
    "Setiap baris Lampiran berdiri di kiri, kata demi kata; aturan yang dijalankan program berdiri di kanannya dalam "
    "kalimat. Kalimat di kanan dibuat dari aturan yang sama yang mengevaluasi kasus, tidak ditulis tersendiri."
)
_QUALITY: Final = ("Kelengkapan", "Waktu", "Output", "Keterangan")


@frozen
class Figure:
    """The chart of an SOP, where the page can show it."""

    sop: str


Block = Paragraph | Table | Figure


@frozen
class _Reading:
    """An interpretation: at which row, of what, on what ground."""

    row: str
    what: str
    citation: Citation


def book_blocks(
    national: Departures,
    tables: Sequence[PrintedTable],
    pages: Mapping[str, str],
    checks: Sequence[ToldCheck] = (),
) -> tuple[Block, ...]:
    """The book, block by block. ``pages``: on which pages of the Lampiran each SOP's chart is."""
    regulation = national.regulation
    teller = RuleTeller(regulation)
    left_out = {*(() if national.points else (_DEPARTURES, _LAW)), *(() if checks else (_CHECKS,))}
    told: list[Paragraph | Table | Figure] = [
        *_front(national),
        *_contents(tables, [name for name in _CHAPTERS if name not in left_out]),
        *_parameters(regulation, teller),
        *(block for table in tables for block in _sop(teller, national, table, pages)),
        *((_chapter(_DEPARTURES), *national.tables()) if national.points else ()),
        *_readings(regulation, teller),
        *_register(regulation),
        *_facts(regulation, teller),
        *(_checks(checks) if checks else ()),
    ]
    if not national.points:
        return tuple(told)
    linked = [block if isinstance(block, Figure) else with_links(block, national.laws) for block in told]
    articles = national.texts(block for block in linked if not isinstance(block, Figure))
    return (*linked, _chapter(_LAW), *articles)


def _front(national: Departures) -> Iterator[Block]:
    regulation = national.regulation
    rows = list(regulation.rows())
    decisions = [decision for row in rows for decision in row.keputusan]
    branches = sum(len(decision.cabang) for decision in decisions)
    since = "".join(f"{when_in_force(period)} " for period in regulation.keberlakuan[:1])
    yield plain("BUKU ATURAN", Style.TITLE)
    yield plain(regulation.amended_title, Style.SUBTITLE)
    if period := describe_period(regulation):
        yield plain(period)
    yield plain(
        f"{since}{len(regulation.sop)} SOP, {len(rows)} baris, "
        f"{len(decisions)} keputusan dengan {branches} cabang, {len(regulation.parameter)} parameter, "
        f"{len(_all_readings(regulation))} tafsir, {len(regulation.anomali)} anomali."
    )
    for period in national.periods():
        yield plain(f"Hukum nasional di sampingnya: {period}")
    yield plain(_HOW)
    yield Paragraph(
        (
            Span("TERSURAT", Look.TEXT),
            Span(" berarti aturan itu berbunyi demikian dalam peraturan. "),
            Span("TAFSIR", Look.READ),
            Span(
                " berarti teksnya kosong, mendua atau keliru: aturan memakai bacaan yang disebut, dengan nomor anomali "
                "tempat bacaan lain dicatat. Pelaku setiap baris disimpulkan, karena tanda pada kolom pelaksana hilang "
                "dari naskah."
            ),
        )
    )
    if national.points:
        said = (
            " berarti hukum nasional berkata lain pada baris itu; pasalnya menuju bunyinya di bagian akhir buku. Baris "
            "yang diakhirinya bertanda "
        )
        yield Paragraph((Span(BESIDE, Look.LAW), Span(said), Span(ENDED, Look.LAW), Span(".")))


def _contents(tables: Sequence[PrintedTable], chapters: Sequence[str]) -> Iterator[Block]:
    yield plain("Daftar isi", Style.SECTION)
    first, *rest = chapters
    yield _entry(first, _CHAPTERS[first])
    for number, table in enumerate(tables, start=1):
        yield _entry(anchor_of("sop", table.sop.id), f"{number}. {short_title(table.sop.judul)}")
    for anchor in rest:
        yield _entry(anchor, _CHAPTERS[anchor])


def _entry(anchor: str, title: str) -> Paragraph:
    return Paragraph((Span(title, link=anchor),), Style.CONTENTS)


def _chapter(anchor: str) -> Paragraph:
    return Paragraph((Span(_CHAPTERS[anchor]),), Style.CHAPTER, anchor)


def _parameters(regulation: Regulation, teller: RuleTeller) -> Iterator[Block]:
    yield _chapter(_PARAMETERS)
    yield plain(
        "Angka yang dipakai aturan. Sebuah kasus dapat menyetelnya sendiri; hasilnya lalu disebut setelan lokal, bukan "
        "bunyi peraturan."
    )
    rows = tuple(_parameter(parameter, teller) for parameter in regulation.parameter.values())
    yield Table(("Parameter", "Nilai", "Baris", "Dasar"), (25, 20, 15, 40), rows)


def _parameter(parameter: Parameter, teller: RuleTeller) -> TableRow:
    value = say_value(parameter.nilai, parameter.type.kind)
    unit = "" if parameter.satuan == "rupiah" else f" {parameter.satuan}"
    basis = Paragraph(tuple(teller.basis(parameter.citation)))
    if parameter.menurut and parameter.citation.setelan is None:
        basis = plain(parameter.menurut)
    name = (Paragraph((Span(parameter.judul, Look.STRONG),)), plain(parameter.id, Style.NOTE))
    cells = (
        name,
        (plain(value + unit),),
        _places(teller.regulation, parameter.baris),
        (basis, *teller.grounds(parameter.citation)),
    )
    return TableRow(cells, anchor_of("parameter", parameter.id), parameter.citation.dasar is not Basis.TEXT)


def _places(regulation: Regulation, places: Iterable[str]) -> tuple[Paragraph, ...]:
    """Rows by their full names, each leading to its place; what is no row of a table is only named."""
    known = {row.id for row in regulation.rows()}
    spans = (Span(place, link=anchor_of("baris", place) if place in known else "") for place in places)
    return (Paragraph(join_spans(spans), Style.NOTE),)


def _sop(teller: RuleTeller, national: Departures, table: PrintedTable, pages: Mapping[str, str]) -> Iterator[Block]:
    sop = table.sop
    yield Paragraph((Span(sop.judul),), Style.CHAPTER, anchor_of("sop", sop.id))
    yield plain(f"Lampiran{f', {sop.pasal}' if sop.pasal else ''}. Bagan alurnya: lampiran, halaman {pages[sop.id]}.")
    yield Figure(sop.id)
    rows = tuple(_row(teller, national, printed, printed.row) for printed in table.rows if printed.row is not None)
    yield Table(("Bunyi peraturan", "Aturan yang dijalankan"), (43, 57), rows)


def _row(teller: RuleTeller, national: Departures, printed: PrintedRow, row: Row) -> TableRow:
    name = f"Baris {row.label}" if row.nomor_tercetak else f"Baris tanpa nomor (disebut {row.label})"
    if Path(row.file).name == LAYER_NAME:
        name += ", yang tidak ada dalam peraturan: ditambahkan menurut hukum nasional"
    activity = [Span(f"{name}. ", Look.STRONG)]
    activity += [Span(str(line)) for line in printed.activity[:1]]
    paragraphs = [Paragraph((Span(ENDED, Look.LAW),))] if national.ends(row.id) else []
    paragraphs.append(Paragraph(tuple(activity)))
    paragraphs += [plain(str(line), Style.BULLET) for line in printed.activity[1:]]
    for title, content in zip(_QUALITY, printed.quality, strict=True):
        text = "; ".join(str(line) for line in content)
        if text:
            paragraphs.append(Paragraph((Span(f"{title}: ", Look.FAINT), Span(text)), Style.NOTE))
    if printed.shared:
        paragraphs.append(
            plain("Kelengkapan, waktu, output dan keterangan: satu sel dengan baris di atas.", Style.NOTE)
        )
    rules = (*teller.row(row), *national.beside(row))
    return TableRow((tuple(paragraphs), rules), anchor_of("baris", row.id), bool(_readings_of(row)))


def _readings_of(row: Row) -> list[_Reading]:
    """The interpretations at a row: of its branches, its way on, its papers."""
    found = [
        _Reading(row.id, f"{decision.judul}: {branch.nilai}", branch.citation)
        for decision in row.keputusan
        for branch in decision.cabang
    ]
    if row.lanjut is not None and row.lanjut.dasar is Basis.INTERPRETATION:
        target = row.lanjut.baris.partition("/")[2]
        found.append(_Reading(row.id, f"Lanjut ke baris {target}", row.lanjut))
    found += [_Reading(row.id, f"Naskah {document.id}", document.citation) for document in row.dokumen]
    return [reading for reading in found if reading.citation.dasar is Basis.INTERPRETATION]


def _all_readings(regulation: Regulation) -> list[_Reading]:
    return [reading for row in regulation.rows() for reading in _readings_of(row)]


def _readings(regulation: Regulation, teller: RuleTeller) -> Iterator[Block]:
    yield _chapter(_READINGS)
    yield plain("Setiap tempat aturan memakai bacaan, bukan bunyi. Inilah yang ditandatangani tim hukum.")
    rows = tuple(
        TableRow(
            (
                _places(regulation, (reading.row,)),
                (plain(reading.what),),
                (Paragraph(teller.anomalies(reading.citation.anomali)),),
                (plain(reading.citation.penjelasan),),
            ),
            read=True,
        )
        for reading in _all_readings(regulation)
    )
    yield Table(("Baris", "Simpulan", "Anomali", "Dibaca"), (20, 22, 14, 44), rows)


def _register(regulation: Regulation) -> Iterator[Block]:
    yield _chapter(_REGISTER)
    yield plain("Cacat, kekosongan dan perbedaan dalam teks; bacaan yang dipakai aturan, dan bacaan lainnya.")
    read = {row.id: regulation.readings(row) for row in regulation.rows()}
    rows = tuple(
        _anomaly(regulation, anomaly, [row for row, names in read.items() if anomaly.id in names])
        for anomaly in regulation.anomali.values()
    )
    yield Table(("Anomali", "Temuan", "Bacaan yang dipakai", "Alternatif"), (23, 26, 26, 25), rows)


def _anomaly(regulation: Regulation, anomaly: Anomaly, reading: Iterable[str]) -> TableRow:
    name = (
        Paragraph((Span(anomaly.id, Look.STRONG),)),
        plain(anomaly.jenis.replace("-", " "), Style.NOTE),
        *_places(regulation, dict.fromkeys((*anomaly.baris, *reading))),
    )
    texts = (anomaly.catatan, anomaly.bacaan, anomaly.alternatif)
    return TableRow((name, *((plain(text),) for text in texts)), anchor_of("anomali", anomaly.id))


def _facts(regulation: Regulation, teller: RuleTeller) -> Iterator[Block]:
    yield _chapter(_FACTS)
    yield plain("Jawaban yang menentukan keputusan, dan baris yang menanyakannya.")
    rows = []
    for fact in regulation.fakta.values():
        name = (Paragraph((Span(fact.symbol.title, Look.STRONG),)), plain(fact.id, Style.NOTE))
        asked = [plain(fact.pertanyaan), plain(f"Jawaban: {possible_answers(fact)}", Style.NOTE)]
        if fact.turunan is not None:
            asked.append(plain(f"Bila tidak dijawab: ya, jika {teller.said(fact.turunan)}.", Style.NOTE))
        elif fact.condition is not None:
            asked = [plain(f"Disimpulkan: ya, jika {teller.said(fact.condition)}.")]
        elif fact.calculation is not None:
            asked = [plain(f"Dihitung, {describe_calculation(fact, teller.settings)}.")]
        elif fact.stands_in:
            asked.append(plain("Hanya ditanyakan bila `hasil` ini tidak dapat dihitung.", Style.NOTE))
        rows.append(TableRow((name, tuple(asked), _places(regulation, fact.baris)), anchor_of("fakta", fact.id)))
    yield Table(("Fakta", "Pertanyaan", "Baris"), (27, 50, 23), tuple(rows))
    for listed in regulation.rule_lists.values():
        yield from _rule_list(listed, teller)


def _rule_list(listed: Collection, teller: RuleTeller) -> Iterator[Block]:
    assert listed.made is not None
    yield plain(f"{listed.judul} ({listed.id}) memuat setiap baris berikut yang syaratnya terpenuhi.")
    rows = []
    for written, row in zip(listed.rows, listed.made.rows, strict=True):
        condition = "selalu" if written.jika is None else teller.said(written.jika)
        cells = (describe_cells(listed, row, teller.settings), condition, written.citation.kutipan)
        rows.append(TableRow(tuple((plain(words),) for words in cells)))
    yield Table(("Isi", "Syarat", "Kutipan"), (35, 35, 30), tuple(rows))


def _checks(checks: Sequence[ToldCheck]) -> Iterator[Block]:
    yield _chapter(_CHECKS)
    yield plain(
        "Kapan naskah-naskah satu paket tidak cocok satu sama lain, atau dengan hukum. “Salah” menahan naskah final "
        "yang memuatnya sampai alasannya ditulis; “periksa” bertanya. Bila salah satu isiannya kosong, ia diam."
    )
    rows = tuple(
        TableRow(
            (
                (Paragraph((Span(one.id, Look.STRONG),)), plain(one.tingkat, Style.NOTE)),
                tuple(plain(f"{when}.") for when in one.bila),
                tuple(_ground(ground) for ground in one.dasar),
            ),
            anchor_of("pemeriksaan", one.id),
        )
        for one in checks
    )
    yield Table(("Pemeriksaan", "Berbicara bila", "Dasar"), (24, 42, 34), rows)


def _ground(ground: Bunyi) -> Paragraph:
    words = f": “{ground.bunyi}”" if ground.bunyi else ""
    return Paragraph((Span(ground.sumber, Look.FAINT), Span(words)), Style.NOTE)
