"""A clerk who gives only what the page shows, and counts rounds of issuing, clicks and typed fields.

A click is a button, link, fold or choice. A typed field is a box that is typed or pasted into.
"""

import re
from pathlib import Path
from urllib.parse import parse_qsl

import yaml

UNIT = "Dinas Pendidikan dan Kebudayaan"
OFFICE = {
    "daerah": "Kabupaten Balangan",
    "alamat": "Jl. Uji Coba No. 1",
    "tempat": "Paringin",
    "zona_waktu": "WITA",
    "laman_spse": "spse.balangan.example",
}
_ISSUE_LINK = "//main//a[contains(., 'Isi dan terbitkan')]"


def load_walk(name):
    return yaml.load(Path(__file__).with_name(f"{name}.yaml").read_text("utf-8"), yaml.BaseLoader)


def set_up_office(reader):
    """Set up a new office with one unit and three officials, through its pages."""
    reader.open("/").press("Siapkan kantor", OFFICE)
    unit = {"nama": UNIT, "singkatan": "DISDIKBUD", "kop.alamat": "Jl. Uji Coba No. 7"}
    reader.open("/kantor/unit").press("Simpan", unit)
    for number, role in enumerate(("pa", "ppk", "pejabat_pengadaan"), 1):
        official = {
            "nama": f"Pejabat Uji {'ABC'[number - 1]}",
            "nip": f"1980010{number} 200501 1 00{number}",
            "pangkat": "Penata (III/c)",
            "sk": f"Keputusan Kepala Dinas Nomor 800/{number}/2026 tanggal 2 Januari 2026",
        }
        reader.open(f"/kantor/pejabat?unit={UNIT}&peran={role}").press("Simpan", official)


class Walker:
    """``rounds``: the papers of each issue. ``at_once``: also answer the later sittings' questions."""

    def __init__(self, reader, walk, *, at_once=False):
        self.reader, self.walk, self.at_once = reader, walk, at_once
        self.clicks = self.typed = 0
        self.rounds = []
        self.number = None

    def begin(self):
        self.clicks += 1  # "Paket baru"
        shown = self.reader.open("/baru").fields
        self.press("Mulai", {name: text for name, text in self.walk["baru"].items() if shown[name] != text})
        self.number = int(re.search(r"/paket/(\d+)", self.reader.url)[1])
        is_chosen = self.reader.page.xpath("//input[@name='metode'][@checked]/@value") == [self.walk["metode"]]
        self.press("Pakai metode ini", {} if is_chosen else {"metode": self.walk["metode"]})
        return self

    def finish(self):
        for _ in range(30):
            if not self.take_step():
                return self
        raise AssertionError(self.reader.text)

    def take_step(self):
        """Do what the page offers next; return False if it offers nothing."""
        page = self.reader.page
        if page.xpath("//form[@class='periksa']"):
            self.issue()
        elif page.xpath("//input[@name='naskah'][@checked]"):
            self.fill_form()
        elif page.xpath(_ISSUE_LINK):
            self.clicks += 1
            self.reader.open(f"/paket/{self.number}/tahap")
        elif page.xpath("//main//input[@name='fakta']"):
            self.answer()
        else:
            return False
        return True

    def issue(self):
        page = self.reader.page
        self.rounds.append(page.xpath("//input[@name='naskah']/@value"))
        self.press("Terbitkan", self.reader.ticks)
        assert self.reader.page.xpath("//*[@id='terbit']"), self.reader.text

    def fill_form(self):
        page, shown, values = self.reader.page, self.reader.fields, self.walk["isian"]
        assert not self.reader.find_visible("*[@role='alert']"), self.reader.text
        pasted = tuple(name.removeprefix("tempel:") for name in shown if name.startswith("tempel:") and name in values)
        marked = dict(parse_qsl("&".join(page.xpath("//button[@name='tandai']/@value"))))
        empty = [name for name, text in shown.items() if name in values and not text.strip()]
        typed = {name: values[name] for name in empty if name not in marked and not name.startswith(pasted)}
        offered = page.xpath("//input[@name='tanpa_butir']/@value")
        if without_rows := [table for table in offered if table in self.walk["tanpa_butir"]]:
            typed["tanpa_butir"] = without_rows
        self.press("Tandai semua" if marked else "Periksa", typed)

    def answer(self):
        page, shown, answers = self.reader.page, self.reader.fields, self.walk["jawaban"]
        first = answers[page.xpath("//input[@name='fakta']/@value")[0]]
        if "nilai" not in shown:
            self.press(first.capitalize())
            return
        names = page.xpath("//input/@name") if self.at_once else shown
        following = {name: answers[name.removeprefix("lalu:")] for name in names if name.startswith("lalu:")}
        self.clicks += not following.keys() <= shown.keys()  # opening the fold
        self.press("Simpan", {"nilai": first} | following)

    def press(self, words, typed=None):
        for name, value in (typed or {}).items():
            control = self.reader.page.xpath("//*[@name=$name]", name=name)[-1]
            if control.tag == "select" or control.get("type") in ("radio", "checkbox"):
                self.clicks += len(value) if isinstance(value, list) else 1
            else:
                self.typed += 1
        self.clicks += 1
        self.reader.press(words, typed)
