"""What must hold of a clerk's diary. Each check returns its faults."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from datetime import timedelta

from tests.app.web.outcomes.tab import find_dates

# The yearly upkeep, and the duty to use SPSE.
NEEDED = re.compile(r"tabel pajak|hari libur|SPSE", re.IGNORECASE)
AFTER_OBJECTIONS = {"laporan-hasil-pemilihan", "tembusan-hasil", "keputusan-reviu-hasil", "sppbj", "kontrak"}


def list_dated_ahead(diary):
    return [str(paper) for paper in diary.papers if paper.dated > paper.issued]


def list_backdated(diary):
    return [str(paper) for paper in diary.papers if paper.dated < paper.issued]


def list_silently_backdated(diary):
    """A past day passes if the check page of that sitting names it as one."""
    told = defaultdict(set)
    for page, text in diary.list_notices("status"):
        if page.is_check_page and "sebelum hari ini" in text:
            told[page.sitting].update(find_dates(text))
    return [
        str(paper) for paper in diary.papers if paper.dated < paper.issued and paper.dated not in told[paper.sitting]
    ]


def list_needless(diary, *kinds):
    return list(dict.fromkeys(text for _, text in diary.list_notices(*kinds) if not NEEDED.search(text)))


def list_returning_findings(diary):
    checked = {(page.sitting, text) for page, text in diary.list_notices("finding") if page.is_check_page}
    counts = Counter(text for _, text in checked if not NEEDED.search(text))
    return [f"on {count} check pages: {text}" for text, count in counts.items() if count > 1]


def list_long_forms(diary):
    """A submission does not count if it is refused for a box that the clerk saw and left empty."""
    sends, seen = Counter(), defaultdict(set)
    for page in diary.pages:
        is_own_fault = page.alerted and seen[page.sitting].issuperset(page.alerted)
        sends[page.sitting] += page.is_sent and not is_own_fault
        seen[page.sitting].update(name.removeprefix("tempel:") for name in page.fields)
    forms = {paper.sitting: paper.name for paper in diary.papers}
    return [f"{sends[sitting]} submissions for {name}" for sitting, name in forms.items() if sends[sitting] > 2]


def list_within_periods(diary, kind):
    """The periods are read from the issued Word files."""
    held = AFTER_OBJECTIONS | ({"ba-klarifikasi-negosiasi"} if kind == "konsultansi" else set())
    periods = [(end, held) for end in diary.list_objection_ends("pengumuman-pemenang")]
    if not periods:
        return ["the winner's announcement has no period for objections"]
    periods += [(end, {"pengumuman-tender"}) for end in diary.list_objection_ends("pengumuman-kualifikasi")]
    for paper in diary.papers:
        granted = re.search(r"banding.{0,60}?(\d+) \(\w+\) hari", paper.text)
        if paper.name == "jawaban-sanggah" and granted:
            periods.append((paper.dated + timedelta(int(granted[1])), held))
    faults = []
    for end, names in periods:
        faults += [
            f"{paper}; the period runs until {end}"
            for paper in diary.papers
            if paper.name in names and paper.dated <= end
        ]
    return faults
