"""The samples that tests of papers run on: every filled one, and enough of the others to show all that those show.

`python -m tests.support.covering_samples` chooses them again, as part of `dev.py refresh`.
"""

from pathlib import Path

from pbj_rules import Office
from pbj_rules.runtime.resources import cases_in, samples_directory
from tests.support.internals import get_view

CHOSEN = Path(__file__).with_suffix(".txt")
SAMPLES = {file.stem: file for file in cases_in(samples_directory())}
FILLED = [name for name, file in SAMPLES.items() if b"\nisian:" in file.read_bytes()]
COVERING = sorted(SAMPLES.keys() & {*FILLED, *CHOSEN.read_text(encoding="utf-8").split()})


def list_paper_traits(prepared):
    """Yield each paper, whether it is a repeat, and each outcome that it records."""
    view = get_view(prepared)
    for paper in view.productions:
        declared = view.office.templates.fields.papers[paper.id]
        yield "paper", paper.id, paper.number > 1
        for decision in (*declared.decisions, *declared.possible):
            yield "outcome", paper.id, decision, paper.conclusions.decisions.get(decision)


def list_result_traits(result):
    """Yield the kinds of things that an index page or an explanation shows."""
    yield "law", result.regulasi
    yield "status", result.status
    yield "warned", bool(result.peringatan)
    for step in result.jejak:
        yield "step", step.jenis, *sorted(step.kesimpulan)
    for decision in result.keputusan:
        yield "decision", decision.dasar, decision.sumber and decision.sumber.regulasi
        yield "readings", len(decision.anomali)


def collect_traits():
    """Return what each sample without entries shows. A filled one cannot stand for it, as it prints no blanks."""
    office = Office.open()
    traits = {}
    for name in sorted(SAMPLES.keys() - set(FILLED)):
        prepared = office.prepare(SAMPLES[name])
        traits[name] = {*list_paper_traits(prepared), *list_result_traits(get_view(prepared).evaluated)}
    return traits


def choose_samples(traits):
    """Return a few samples that have every trait between them."""
    missing = set().union(*traits.values())
    chosen = []
    while missing:
        richest = max(traits, key=lambda name: len(traits[name] & missing))
        chosen.append(richest)
        missing -= traits[richest]
    return sorted(chosen)


if __name__ == "__main__":
    CHOSEN.write_text("\n".join(choose_samples(collect_traits())) + "\n", encoding="utf-8", newline="\n")
