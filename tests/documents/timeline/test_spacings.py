"""``jadwal.jarak`` in definisi.yaml keeps up with the checks. A misspelt name there would silently link nothing."""

import re
from itertools import chain

import attrs
import pytest

from pbj_rules.documents.checks.names import names_of
from pbj_rules.engine.language.statements import DaysBetween
from pbj_rules.engine.language.tree import Compare, Kind, Literal
from pbj_rules.office.model import get_parts
from tests.documents.timeline.cases import OFFICE

SANCTION = "no date is moved to dodge a sanction"
OUTCOME = "the papers contradict each other, and another date would only hide that"
FINE = "no date is moved to erase a fine"
TYPED = "the schedule never dates the paper that comes too early or too late"
EXEMPT = {
    "pemenang-dalam-daftar-hitam": SANCTION,
    "peserta-dalam-daftar-hitam-tidak-gugur": SANCTION,
    "pesanan-kepada-daftar-hitam": SANCTION,
    "daftar-hitam-dibantah": SANCTION,
    "sanggah-benar-tetapi-sppbj-terbit": OUTCOME,
    "hasil-pemilihan-dibantah-naskah-lain": OUTCOME,
    "diterima-sesudah-gagal": OUTCOME,
    "jaminan-tidak-benar": OUTCOME,
    "denda-salah-hitung": FINE,
    "uang-muka-tanpa-jaminan": TYPED,
    "adendum-kosong-atau-bertentangan": TYPED,
    "pemutusan-terlalu-cepat": TYPED,
    "pembayaran-sudah-ditutup": TYPED,
    "kontrak-melewati-tahun-anggaran": "work that overruns the year needs a decision, not a squeezed schedule",
    "jadwal-terbalik": "`link_stages` keeps each stage's end after its start",
    "jadwal-pengumuman-berbeda": "a proposed table copies the stated one",
}


def compares_dates(tree):
    """A comparison with a fixed day only chooses the law."""
    if isinstance(tree, DaysBetween):
        return True
    if isinstance(tree, Compare):
        sides = [side for side in (tree.left, tree.right) if not isinstance(side, Literal)]
        if [side.type.kind for side in sides] == [Kind.DAY, Kind.DAY]:
            return True
    if attrs.has(type(tree)):
        tree = attrs.astuple(tree, recurse=False)
    if isinstance(tree, dict):
        tree = tuple(tree.values())
    return isinstance(tree, tuple | list) and any(map(compares_dates, tree))


@pytest.fixture(scope="module")
def terms():
    return OFFICE.templates.definitions.stages


@pytest.fixture(scope="module")
def laws():
    return OFFICE.engine.regulations.values()


def test_every_blocking_check_of_dates_has_a_spacing_or_a_reason(laws):
    dated, spaced = set(), set()
    for law in laws:
        spaced.update(get_parts(OFFICE).checks(law)._read.spacings)
        for finding in get_parts(OFFICE).checks(law)._read.findings:
            blocks = law.pemeriksaan[finding.check].tingkat == "salah" and not finding.asks
            if blocks and compares_dates((finding.condition, finding.values)):
                dated.add(finding.check)
    assert dated - spaced == EXEMPT.keys()


def list_spacings(terms):
    return [*chain.from_iterable(terms.spacings.values()), *terms.customs]


def list_names(subjects, kind=None):
    """Yield the dotted names that checks can read, of one kind or of all."""
    for name, subject in subjects.items():
        if kind is None or (subject.type and subject.type.kind is kind):
            yield name
        for part in list_names(subject.parts, kind):
            yield f"{name}.{part}"


def test_every_check_stage_and_row_exists(terms, laws):
    assert {*terms.spacings, terms.order_check} <= {check for law in laws for check in law.pemeriksaan}
    stages = {terms.bids, terms.extension, *terms.rows, *terms.awaited, *terms.hours.values()}
    for table in (terms.copies, terms.announcements, terms.openings, terms.windows, terms.forecasts):
        stages.update(name.partition(".")[0] for name in chain(*table.values()))
    stages.update(one.closing for one in list_spacings(terms) if one.closing)
    assert stages <= {*terms.phrases, *(stage for law in laws for stage in law.tahapan)}
    rows = {*chain(*terms.rows.values()), *(one.row for one in list_spacings(terms) if one.row)}
    assert rows <= {row.id for law in laws for row in law.rows()}


def test_every_date_and_entry_exists(terms, laws):
    dates = {"tahun_anggaran.mulai", "pekerjaan.belum_selesai", "penyedia.penawaran.tanggal", "penyedia.keluar.tanggal"}
    for stage in (*terms.phrases, "batas-penawaran"):
        dates.update(f"tahap.{stage}.{edge}" for edge in ("mulai", "selesai", "semula"))
    entries = {"gugur"}  # of a bid
    for law in laws:
        names = names_of(law, OFFICE.templates.fields, OFFICE.templates.definitions)
        subjects = {name: one.subject for name, one in names.items()}
        dates.update(list_names(subjects, Kind.DAY))
        entries.update(list_names(subjects))
    schedule = {f"jadwal.{one.name}" for one in OFFICE.templates.fields.entries_of("jadwal")}  # hidden from checks

    used = {*terms.copies, *terms.announcements, *terms.openings, *terms.windows, *terms.forecasts, *terms.working}
    used.update(terms.awaited.values(), (terms.term.start, terms.term.end))
    used.update(terms.term.handovers, *terms.term.handovers.values())
    other = {*terms.hours, terms.term.days}
    for one in list_spacings(terms):
        used.update(one.earlier, one.later, *one.before.items(), *one.since.items())
        other.update(one.untyped)
    assert {re.sub(r"\[\d\]", "", name) for name in used if not name[0].isdigit()} - dates - schedule == set()
    assert other - entries - schedule == set()
