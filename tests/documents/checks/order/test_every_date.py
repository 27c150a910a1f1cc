"""A paper that is dated before an act that it records or cites draws a finding.

The acts come from the rendered papers and the case's path, never from the order that the rules declare:
a: another paper whose number or date it prints, and still prints when dated before it;
b: a date among its own fields, or a bidder's date that it prints;
c: the papers of the preceding row, or the last papers up to the decision that triggered it.

`python -m tests.documents.checks.order.test_every_date [case ...]` prints the misses.
"""

import random
import re
import sys
from collections import Counter
from datetime import date, timedelta
from fnmatch import fnmatchcase
from typing import NamedTuple

import pytest

from pbj_rules import with_values
from pbj_rules.documents.fields.declared import entry_at
from pbj_rules.inputs.places import strip_indexes, value_at, values_at_places
from pbj_rules.runtime.resources import samples_directory
from pbj_rules.values.formatting import tanggal_panjang
from tests.documents.papers.outcomes.choosing import FIELDS, list_papers
from tests.documents.papers.outcomes.composing import compose_case
from tests.documents.papers.outcomes.stories import STORIES
from tests.documents.papers.outcomes.walks import OFFICE, search_walks
from tests.support.internals import get_view
from tests.support.yaml_files import load_yaml

# By reason: patterns of "kind paper < act".
EXEMPTIONS = {
    "A deadline that the paper sets or looks ahead to.": (
        "b * < batas*", "b * < *.batas*", "b adendum-kontrak < selesai_baru", "b adendum-kontrak < tanpa_denda_sampai",
    ),
    "A stage or meeting that the paper announces.": (
        "b jadwal-pemilihan < tahapan.*", "b pengumuman-* < jadwal*", "b pengumuman-* < sanggah_*",
        "b pengumuman-prakualifikasi < un*", "b pengumuman-hasil-teknis < pembukaan_harga",
        "b undangan-langsung < tanggal_negosiasi", "b undangan-sosialisasi < hari_acara",
        "b ba-rapat-persiapan-kontrak < rencana_tanda_tangan", "b undangan-* < *penjelasan",
    ),
    "A term of work, maintenance or cover, which may begin after its paper.": (
        "b kontrak* < *mulai", "b kontrak* < *selesai", "b kak-swakelola < mulai", "b kak-swakelola < selesai",
        "b surat-tugas-* < mulai", "b surat-tugas-* < selesai", "b surat-jaminan < mulai", "b surat-jaminan < selesai",
        "b bast-pertama < pemeliharaan_*", "b adendum-kontrak < jaminan_baru",
    ),
    "A tax invoice may be made out on payment, after the minutes.": ("b ba-* < tanggal_faktur",),
    "A seller may combine a month's sales in one later tax invoice.": ("b kuitansi < tanggal_faktur",),
    "The ground for a direct appointment may be written before its price is estimated.": (
        "c justifikasi-penunjukan < hps", "c justifikasi-penunjukan < dok-persiapan-pengadaan",
    ),
    "Prices may be surveyed while the documents are under review.": ("c survei-harga < ba-reviu-dpp",),
    "A report is archived after it is signed.": ("b laporan-pelaksanaan-pemilihan < tanggal_arsip",),
    "The HPS is drafted before the assistance, but signed after it.": ("c surat-tugas-pendampingan < hps",),
    "So is the draft contract.": ("c surat-tugas-pendampingan < rancangan-kontrak",),
    "The assistance may be reported after its result is signed.": ("c dok-persiapan-pengadaan < laporan-pendampingan",),
    "Payment rests on the supplier's handover, not on the office's later steps.": (
        "c ba-pembayaran < penyerahan-ke-pa", "c ba-pembayaran < ba-periksa-administratif",
    ),
}  # fmt: skip

SAMPLES = (
    "pengadaan-lengkap-jalan", "pengadaan-lengkap-konsultansi", "pengadaan-lengkap-barang", "tender-jadwal-spse",
    "spk-lengkap-barang", "spk-lengkap-konstruksi-diulang", "swakelola-tipe-ii-lengkap", "pembelian-lengkap-kuitansi",
    "penunjukan-lengkap-hak-paten", "katalog-lengkap-berjaminan", "tender-cepat-lengkap", "surat-perintah-kerja",
    "kontrak-sampai-pembayaran", "kontrak-diputus", "kembali-untuk-evaluasi-ulang", "kuorum-gagal",
    "gagal-dengan-laporan-lengkap", "sanggah-banding-dengan-naskah-lengkap", "audit-30-hari", "daftar-hitam-bersih",
    "rencana-disetujui-indikator-tercapai", "tidak-ada-pelaku-usaha-yang-memenuhi",
    "laporan-dikembalikan-lalu-disahkan", "risiko-ditangani-lalu-ditolerir",
    *sorted(file.stem for file in samples_directory().glob("*/naskah-*.yaml")),
)  # fmt: skip
# Under each of these laws, the book of outcomes adds cases for the triggers and papers that its walks reach.
LAWS = ("perbup-balangan-21-2020", "peraturan-lkpp-3-2026")
DAY = timedelta(1)


class Trial(NamedTuple):
    """A paper and an act, as the places of their dates."""

    kind: str
    paper: str
    act: str

    def __str__(self):
        paper = strip_indexes(self.paper).split(".")[1]
        act = strip_indexes(self.act).removeprefix("isian.")
        act = act.removeprefix(f"{paper}.") if self.kind == "b" else act.removesuffix(".tanggal")
        return f"{self.kind} {paper} < {act}"


def find_exemption(trial):
    for patterns in EXEMPTIONS.values():
        for pattern in patterns:
            if fnmatchcase(str(trial), pattern):
                return pattern
    return None


def normalize(place):
    """Return a place with its paper's position, which the first of a kind may omit."""
    found = re.match(r"isian\.([\w-]+)(\[\d+\])?(.*)", place)
    if not found:
        return place
    position = "" if found[1] in FIELDS.shared else found[2] or "[1]"
    return f"isian.{found[1]}{position}{found[3]}"


def locate(paper, field="tanggal"):
    return normalize(f"isian.{paper.id}[{paper.number}].{field}")


def list_triggers(paper, result):
    """Return the decisions of a result that call for this kind of paper."""
    extra = FIELDS.papers[paper.id].extra
    triggers = extra.triggers if extra else {}
    return [decision for decision in result.keputusan if decision.nilai in triggers.get(decision.id, ())]


def read_text(draft):
    return re.sub(r"<[^>]+>", "", b" ".join(draft.parts.values()).decode())


class FrozenCase:
    """A case whose proposed dates are typed, and whose papers have distinct numbers."""

    def __init__(self, name, case):
        self.name = name
        self.case = with_values(case, {"alasan": None})
        self._freeze()
        prepared = OFFICE.prepare(self.case)
        self.view = get_view(prepared)
        self.result = prepared.result
        self.known = {(finding.id, finding.tempat) for finding in self.view.findings}
        self.named_after = {}

    def _freeze(self):
        prepared = OFFICE.prepare(self.case)
        counts = Counter(paper.id for paper in get_view(prepared).productions)
        isian = self.case["isian"]
        for paper, count in counts.items():
            if paper not in FIELDS.shared and count > 1 and not isinstance(isian.get(paper), list):
                isian[paper] = [dict(isian.get(paper) or {}) for _ in range(count)]
        values = {}
        for place, value in values_at_places(dict(prepared.case.isian), "isian"):
            if isinstance(value, date) and place.count(".") == 2:
                values[normalize(place)] = date.fromordinal(value.toordinal())
        day = prepared.case.tanggal
        for draft in get_view(prepared).drafts:
            day = draft.day or day
            values[locate(draft.production)] = day
            if not self.get(locate(draft.production, "nomor")):
                values[locate(draft.production, "nomor")] = f"UJI/{draft.production.order}/URUT"
        self.case = with_values(self.case, values)

    def get(self, place):
        return value_at(self.case, place)

    def get_day(self, place):
        day = self.get(place)
        return date.fromisoformat(day) if isinstance(day, str) else day

    def list_trials(self):
        trials = []
        for draft in self.view.drafts:
            paper = draft.production
            text = read_text(draft)
            acts = {
                "a": self._list_cited(draft, text),
                "b": self._list_recorded(draft, text),
                "c": self._list_preceding(paper),
            }
            for kind, places in acts.items():
                for place in sorted(set(places) - {locate(paper)}):
                    trials.append(Trial(kind, locate(paper), place))
        return trials

    def _list_printed_dates(self, draft, text):
        for source in draft.sources:
            place = normalize(source.place)
            if place.endswith(".tanggal") and self.get(place) and tanggal_panjang(self.get_day(place)) in text:
                yield place

    def _list_cited(self, draft, text):
        for place in self._list_printed_dates(draft, text):
            if place.startswith("isian.") and place.count(".") == 2:
                yield place
        own_number = self.get(locate(draft.production, "nomor"))
        for place, number in values_at_places(self.case["isian"], "isian"):
            if not place.endswith(".nomor") or place.count(".") != 2 or number == own_number:
                continue
            dated = normalize(place).removesuffix("nomor") + "tanggal"
            if self.get(dated) and re.search(rf"(?<![\d/]){re.escape(str(number))}", text):
                yield dated

    def _list_recorded(self, draft, text):
        for place in self._list_printed_dates(draft, text):
            if place.startswith("penyedia"):
                yield place
        paper = draft.production
        entries = FIELDS.entries_of(paper.id)
        for entry in entries:
            if entry.kind == "tanggal":  # also one that the case leaves empty
                yield locate(paper, entry.name)
            for name, _ in values_at_places(self.get(locate(paper, entry.name)), entry.name):
                column = entry_at(entries, strip_indexes(name))
                if column and column.kind == "tanggal":
                    yield locate(paper, name)

    def _find_step(self, row, visit):
        steps = [step for step, visited in enumerate(self.result.jalur) if visited == row]
        return steps[visit - 1]

    def _find_position(self, paper):
        """Return the step of the path that makes a paper, or half a step after its trigger. None: it has neither."""
        if paper.index is not None:
            document = self.result.dokumen[paper.index]
            return self._find_step(document.baris, document.kunjungan)
        triggers = list_triggers(paper, self.result)
        if not triggers:
            return None
        trigger = triggers[min(paper.number, len(triggers)) - 1]
        rounds = [decision for decision in self.result.keputusan if decision.id == trigger.id]
        visit = rounds.index(trigger) + 1
        return self._find_step(trigger.baris, visit) + 0.5

    def _list_preceding(self, paper):
        own = self._find_position(paper)
        if own is None:
            return []
        earlier = {}
        for other in self.view.productions:
            position = self._find_position(other)
            if position is not None and position < own:
                earlier.setdefault(position, []).append(locate(other))
        return earlier[max(earlier)] if earlier else []

    def is_found(self, trial):
        """Return whether a new finding names either date once the paper is a day older than the act."""
        places = {trial.paper, trial.act}
        paper_day, act_day = self.get_day(trial.paper), self.get_day(trial.act)
        if act_day and paper_day < act_day:  # the case itself has them reversed, so its finding is not new
            for _, named in self.known:
                if places <= set(map(normalize, named)):
                    return True
        # For b the act moves: an older paper would be found for its neighbours, with the field still unchecked.
        change = (trial.act, paper_day + DAY) if trial.kind == "b" else (trial.paper, act_day - DAY)
        if change not in self.named_after:
            self.named_after[change] = self._collect_named(*change)
        return bool(places & self.named_after[change])

    def is_missed(self, trial):
        """Return whether the paper, dated before the act, is false and draws no finding."""
        if self.is_found(trial):
            return False
        return trial.kind != "a" or self._still_cites(trial)

    def _still_cites(self, trial):
        moved = with_values(self.case, {trial.paper: self.get_day(trial.act) - DAY})
        drafts = get_view(OFFICE.prepare(moved)).drafts
        (draft,) = (draft for draft in drafts if locate(draft.production) == trial.paper)
        return trial.act in self._list_cited(draft, read_text(draft))

    def _collect_named(self, place, day):
        named = set()
        moved = OFFICE.prepare(with_values(self.case, {place: day}))
        for finding in get_view(moved).findings:
            is_about_number = finding.id.startswith("nomor-")  # a moved date no longer fits its typed number
            if (finding.id, finding.tempat) not in self.known and not is_about_number:
                named.update(map(normalize, finding.tempat))
        return named


def load_sample(name):
    (file,) = samples_directory().glob(f"*/{name}.yaml")
    return FrozenCase(name, load_yaml(file.read_text("utf-8")))


def compose_cases(law):
    """Yield a case for each walk that is the first to show a paper, or a decision that triggers one."""
    seen = set()
    for story in STORIES:
        for walk in search_walks(law, story):
            shown = set()
            for paper in list_papers(walk):
                shown.add(paper.id)
                shown.update(f"{one.id}={one.nilai}" for one in list_triggers(paper, walk.result))
            if shown - seen:
                yield FrozenCase(f"{law}:{story.sop}:{min(shown - seen)}", compose_case(walk)[0])
                seen |= shown


def iterate_cases(names):
    for name in names:
        if name in LAWS:
            yield from compose_cases(name)
        else:
            yield load_sample(name)


class Report(NamedTuple):
    papers: set
    exemptions: set
    tried: set
    misses: dict


def run_trials(names=(*SAMPLES, *LAWS)):
    """Try each pair once for a law, a procedure and the decisions that triggered its paper."""
    report = Report(set(), set(), set(), {})
    for case in iterate_cases(names):
        causes = {}
        for paper in case.view.productions:
            report.papers.add(paper.id)
            causes[locate(paper)] = tuple(decision.id for decision in list_triggers(paper, case.result))
        for trial in case.list_trials():
            key = (str(trial), case.result.regulasi, case.result.sop, case.get("paket.metode"), causes[trial.paper])
            exemption = find_exemption(trial)
            if exemption:
                report.exemptions.add(exemption)
            elif key not in report.tried:
                report.tried.add(key)
                if case.is_missed(trial):
                    report.misses.setdefault(str(trial), []).append(case.name)
    return report


def describe_misses(report):
    return "\n".join(f"{pair}  ({', '.join(cases)})" for pair, cases in sorted(report.misses.items()))


@pytest.mark.lama
def test_every_paper_dated_before_its_act_is_found():
    report = run_trials()
    assert report.papers >= set(OFFICE.templates.files) & set(FIELDS.papers)
    assert report.exemptions == set().union(*EXEMPTIONS.values()), "an exemption matches nothing"
    assert not report.misses, describe_misses(report)


@pytest.mark.parametrize("name", ["sanggah-banding-dengan-naskah-lengkap", "kontrak-diputus", "spk-lengkap-barang"])
def test_some_papers_dated_before_their_acts_are_found(name):
    case = load_sample(name)
    trials = [trial for trial in case.list_trials() if not find_exemption(trial)]
    chosen = random.Random(0).sample(trials, 15)
    assert [str(trial) for trial in chosen if case.is_missed(trial)] == []


if __name__ == "__main__":
    outcome = run_trials(tuple(sys.argv[1:]) or (*SAMPLES, *LAWS))
    print(describe_misses(outcome))
    pairs = {key[0] for key in outcome.tried}
    print(f"{len(outcome.papers)} templates, {len(outcome.tried)} trials")
    for kind, count in sorted(Counter(pair[0] for pair in pairs).items()):
        print(f"{kind}: {sum(pair[0] == kind for pair in outcome.misses)} of {count} pairs missed")
