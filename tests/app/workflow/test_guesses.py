"""A person is asked about guesses, once each, and not about what follows from them."""

from datetime import UTC, datetime
from types import SimpleNamespace

import pytest

from pbj_rules import Desk
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.workflow.beginning import new_package
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.documents.papers.sources import is_listed, load_defaults
from tests.app.offices import borrow_office
from tests.app.workflow.money import CLERICAL, THIRDS, WHO, Story, contract, half_in_advance


@pytest.fixture(scope="module")
def desk(tmp_path_factory):
    """A desk on a day after the retention is paid."""
    with borrow_office(tmp_path_factory) as office:
        yield Desk(lambda: office, lambda: datetime(2027, 3, 8, 9, tzinfo=UTC))


class WatchedStory(Story):
    """Issues every paper, and keeps what its page had proposed. ``choices`` are made once the first page is read."""

    def __init__(self, desk, case, choices=None):
        super().__init__(desk, case)
        self.pages = {}
        self.choices = choices or {}

    def record(self, paper, day, **values):
        name = self.add(paper, day, **values)
        self.issue(name)
        return name

    def issue(self, paper):
        self.save()
        sheet = Sheet(self.desk.package(self.id), paper)
        page = SimpleNamespace(proposals=sheet.proposals, guesses=sheet.guesses, values=sheet.form.proposals)
        page.unstated = sheet.form.unstated
        page.sources = sheet.form.draft.trace().origins
        self.fill(self.choices)
        self.choices = {}
        self.save()
        issued = self.desk.issue(self.id, WHO, paper)
        page.confirmed = issued.usulan
        self.pages[paper] = page
        return issued.content


@pytest.fixture(scope="module")
def pages(desk):
    """The works contract of test_money_stories.py, from its SPK to its retention."""
    terms = {"termin": THIRDS, **half_in_advance(177_600_000)}
    choices = {"isian.belanja.jenis": "pekerjaan konstruksi", "isian.kontrak.termin_terakhir": "prestasi pekerjaan"}
    case = contract("Rehabilitasi Ruang Bersalin", 177_600_000, dict.fromkeys(choices), kind="konstruksi", **terms)
    story = WatchedStory(desk, case, choices)
    story.fill({"isian.spk": CLERICAL["spk"]})
    story.issue("spk")
    story.pay_advance("2026-07-09", 88_800_000)
    story.progress("2026-07-27", 35)
    story.pay("2026-07-28")
    story.progress("2026-08-18", 72)
    story.pay("2026-08-19")
    story.hand_over("2026-09-02", 1)
    story.pay("2026-09-04")
    story.record("bast-akhir", "2027-03-02")
    story.pay("2027-03-03")
    return story.pages


def list_places(proposals):
    return [place for one in proposals for place in one.places]


def rests_on(source, places):
    """Return whether a value was computed from one of the places, or from a table or record that holds one."""
    waiting, visited = list(source.inputs), set()
    while waiting:
        origin = waiting.pop()
        if origin not in visited:
            visited.add(origin)
            waiting.extend(origin.inputs)
    origins = {index_place(one.place) for one in visited}
    beginnings = tuple(f"{origin}{mark}" for origin in origins for mark in ".[")
    return any(place in origins or place.startswith(beginnings) for place in places)


def test_a_works_contract_asks_about_at_most_25_guesses(pages):
    titles = [one.title for page in pages.values() for one in page.guesses]
    assert len(pages) == 11
    assert 0 < len(titles) <= 25, "; ".join(titles)


def test_issuing_confirms_only_what_the_page_lists(pages):
    for name, page in pages.items():
        assert set(page.confirmed) <= set(list_places(page.proposals)), name


def test_what_is_no_guess_is_a_default_or_was_seen_or_follows_from_those(pages):
    seen_places, seen_values, unseen = set(), [], []
    for name, page in pages.items():
        sources = {place: source for source in page.sources for place in source.proposals}
        guessed = list_places(page.guesses)
        defaults = [place for place in page.values if is_listed(place, "bawaan") or sources[place].usual]
        seen_places.update(map(index_place, guessed + defaults))
        proposed = {**page.unstated, **page.values}
        seen_values += [(place.rpartition(".")[2], proposed[place]) for place in guessed + defaults]
        for place, value in page.values.items():
            is_seen = (place.rpartition(".")[2], value) in seen_values
            if not is_seen and not is_listed(place, "dihitung") and not rests_on(sources[place], seen_places):
                unseen.append(f"{name}: {place} = {value}")
        seen_places.update(map(index_place, page.confirmed))
        seen_values += [(place.rpartition(".")[2], value) for place, value in page.values.items()]
    assert unseen == []


def test_guesses_that_change_money_or_a_legal_effect_come_first(pages):
    weights = [[one.is_weighty for one in page.guesses] for page in pages.values()]
    assert any(True in paper and False in paper for paper in weights)
    assert weights == [sorted(paper, reverse=True) for paper in weights]


def test_a_defects_period_that_nobody_typed_is_listed_as_a_default(desk):
    story = WatchedStory(desk, contract("Meja Kelas", 111_000_000))
    story.fill({"isian.spk": CLERICAL["spk"]})
    story.issue("spk")
    page = story.pages["spk"]
    assert page.values["isian.kontrak.cacat_mutu_bulan"] == 6
    assert "isian.kontrak.cacat_mutu_bulan" in list_places(value for value in page.proposals if not value.is_guess)
    assert "6 bulan" in load_defaults()["isian.*.cacat_mutu_bulan"]


def test_a_proposed_schedule_names_its_stages(desk):
    package = new_package(desk, WHO, nama="Laptop", jenis="barang", pagu="850 juta", metode="tender")
    facts = {"perlu_asistensi": False, "spek_rab_disetujui": True, "perlu_pendampingan": False}
    facts |= {"dokumen_lengkap": True, "metode_kualifikasi": "pascakualifikasi"}
    package = desk.fill(package.id, WHO, {f"fakta.{name}": value for name, value in facts.items()})
    sheet = Sheet(package, "jadwal-pemilihan")
    lines = [line for one in sheet.guesses for line in one.lines]
    for stage in ("2. Pemberian penjelasan", "3. Pemasukan penawaran", "5. Evaluasi penawaran"):
        assert [line for line in lines if line.startswith(f"{stage}: tanggal mulai")], lines
