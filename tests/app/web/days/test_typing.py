"""Whatever is typed into a form and saved is still there when the form is opened from its package on the next day."""

from datetime import timedelta

import pytest

from pbj_rules.app.packages.places import entry_of
from pbj_rules.inputs.places import value_at
from pbj_rules.values.parse import format_value
from tests.app.web.days.clerks import PunctualClerk
from tests.app.web.days.diary import Diary
from tests.app.web.days.walks import START, WALKS
from tests.app.web.outcomes.clerk import PACKAGE
from tests.app.web.outcomes.notebook import Notebook
from tests.app.web.outcomes.offices import _copy_store, _restore_store, set_up_office
from tests.app.web.outcomes.tab import ALERT, Tab

HOME = f"/paket/{PACKAGE}"
DAY = "tanggal_naskah"
CONTROLS = "//form[@id='tahap']//*[self::select or self::textarea or self::input[not(@type='hidden')]][@name]"
# Ticked papers and the reason for acting belong to one press of a button. A paste replaces the inputs typed here.
NO_VALUES = ("naskah", "alasan_wakil", "ke_profil", "tanpa_butir", "tempel:", "pihak:")
BY_KIND = {"rupiah": "123.456.000", "jumlah": "7", "bilangan": "7", "ukuran": "7 unit", "nip": "198001012005011007"}
BY_NAME = {"npwp": "00.999.222.4-735.000", "tahun_anggaran": "2027", "pukul": "11.30", "waktu": "11.30"}


class Typist(PunctualClerk):
    """Before each form is filled in, and again once it is complete, types into all its controls and takes that back."""

    def _fill_form(self):
        self.try_form(self.tab.url)
        super()._fill_form()

    def _issue_papers(self, papers):
        self.try_form(self.tab.page.xpath("//a[@class='kembali']/@href")[0])
        super()._issue_papers(papers)

    def try_form(self, address):
        today, store = self.diary.day, _copy_store(self.desk)
        for is_choice in (False, True):  # apart, as a choice can take inputs away
            tab = Tab(self.tab.client).open(address)
            typed = self.save(tab, self.choose_texts(tab, is_choice))
            self.diary.day = today + timedelta(1)
            self.diary.faults += self.list_lost(tab.open(HOME).open(f"{HOME}/tahap"), typed)
            self.diary.typed += typed
            self.diary.day = today
            _restore_store(self.desk, store)

    def choose_texts(self, tab, is_choice):
        package, texts = self.desk.package(PACKAGE), {}
        yesterday = format_value("tanggal", self.diary.day - timedelta(1))
        for control in tab.page.xpath(CONTROLS):
            place = control.name
            options = control.value_options if control.tag == "select" else [control.get("value")]
            is_chosen = control.tag == "select" or control.get("type") == "radio"
            is_own_date = place.endswith(".tanggal") and place.count(".") == 2  # it would win over the box
            if place.startswith(NO_VALUES) or (is_chosen or is_own_date) != is_choice:
                continue
            kind = getattr(entry_of(package, place), "kind", "")
            if is_chosen:
                others = [option for option in options[:3] if option and option != control.value]
                texts |= {place: others[-1]} if others else {}
            elif place in ("paket.pagu", "paket.hps"):  # a much smaller one would make it another procedure
                texts[place] = format_value(kind, package.typed.paket["pagu"] - 1000)
            elif place.startswith("isian.hps.") and kind in BY_KIND:  # as would a much larger estimate
                texts[place] = "1.000.000" if kind == "rupiah" else BY_KIND[kind]
            elif place == DAY or kind == "tanggal":
                texts[place] = yesterday
            else:
                texts[place] = BY_NAME.get(place.rpartition(".")[2]) or BY_KIND.get(kind, f"Ketikan {len(texts)}")
        return texts

    def save(self, tab, texts):
        """Return what was saved. A refused value is not lost: the page names it, and shows the rest again."""
        shown = read_controls(tab)
        tab.press("Simpan", texts)
        while tab.status == 422:
            refused = [place for place in texts if place.startswith(tuple(tab.list_alerted_places()))]
            assert refused, tab.read(ALERT)
            self.diary.faults += [f"not shown again: {place}" for place in texts if place not in read_controls(tab)]
            self.diary.entered += [f"refused: {place}" for place in refused]
            texts = {place: text for place, text in texts.items() if place not in refused}
            tab.press("Simpan", {place: shown[place] for place in refused})
        assert tab.status == 200, tab.read(ALERT)
        assert "Tersimpan" in tab.text or not texts
        return texts

    def list_lost(self, tab, typed):
        package, shown = self.desk.package(PACKAGE), read_controls(tab)
        for place, text in typed.items():
            kind = getattr(entry_of(package, place), "kind", "")
            stored = format_value(kind, value_at(package.stored.file, place.replace("alasan:", "alasan.")))
            if shown.get(place, stored).strip() != text:
                yield f"lost: {place} = {text!r}, now {shown.get(place)!r}, stored {stored!r}"


def read_controls(tab):
    return dict(tab.page.get_element_by_id("tahap").form_values()) if tab.page.xpath("//*[@id='tahap']") else {}


@pytest.mark.lama
@pytest.mark.parametrize("name", ["direct-goods", "goods-tender"])
def test_nothing_that_is_typed_into_any_form_is_lost(tmp_path, name):
    diary = Diary(START)
    with diary.run_clock():
        office = set_up_office(tmp_path / "kantor", WALKS[name].law)
        Typist(Tab(office.client), office.desk, WALKS[name].build_plan(), Notebook(START), diary).work()
    assert diary.faults == [], "\n".join(diary.faults)
    assert diary.has_issued("ba-pembayaran")
    refused = {entry for entry in diary.entered if entry.startswith("refused")}
    assert len(diary.typed) > 200
    assert len(diary.typed) > 10 * len(refused), refused
    assert DAY in diary.typed
