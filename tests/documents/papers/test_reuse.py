"""Work that is reused between edits gives the same result as doing it again."""

from random import Random

import pytest

from pbj_rules import Office, with_values
from pbj_rules.documents.forms.page import Page
from pbj_rules.office.checking.skipped_checks import SkippedChecks
from pbj_rules.runtime.resources import samples_directory
from tests.support.internals import get_view
from tests.support.trials import subset


def describe(office, file, paper):
    prepared = office.prepare(file)
    form = prepared.form(paper)
    view = get_view(prepared)
    return form, form.notes, view.findings, view.find_skipped(form.draft, form.lacks)


def disable_reuse(patch):
    patch.setattr(Page, "_render_cached", lambda page, node, kind="": page._render(node, kind))
    patch.setattr(SkippedChecks, "set_blanks", lambda *_: None)


@pytest.mark.parametrize(
    ("sample", "paper"),
    subset(
        [
            ("tender-yang-diketik", "bahp"),
            ("pengadaan-lengkap-jalan", "hps"),
            ("pengadaan-lengkap-konsultansi", "kontrak"),
        ],
        slice(1),
    ),
)
def test_random_edits_match_the_uncached_result(sample, paper, monkeypatch):
    office, random = Office.open(), Random(sample)
    file = office.engine.read(samples_directory() / "proses-utama" / f"{sample}.yaml").to_dict()
    for _ in range(6):
        cached = describe(office, file, paper)
        with monkeypatch.context() as patch:
            disable_reuse(patch)
            assert cached == describe(office, file, paper)
        values = cached[0].values.values()
        editable = [one for one in values if one.source == "ketik" or "[" not in one.place]
        for one in random.sample([one for one in editable if one.place.startswith("isian.")], 3):
            other = {"tanggal": "2020-07-01", "rupiah": 12_345, "teks": "A <b> & c"}.get(one.kind)
            # Typing the proposed value changes its state on the page, but not its text.
            file = with_values(file, {one.place: random.choice([None, other, one.value or None])})
