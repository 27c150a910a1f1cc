"""Offices whose rules calculate: one charges for copies, one asks about low bids, and one approves fuel."""

import shutil
from datetime import UTC, datetime
from pathlib import Path

from starlette.testclient import TestClient

from pbj_rules import Office, with_values
from pbj_rules.app.desk import Desk
from pbj_rules.cli.init import write_office
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.documents.reading_word import whole_text
from tests.journeys.own_material.offices import build_template
from tests.support.yaml_files import load_yaml

INPUTS = Path(__file__).with_name("inputs")
WHO = "Staf"
BILL, RECEIPT, LETTER = "tagihan", "tanda-lunas", "surat-harga-rendah"
ITEMS, PAGES = "permintaan.butir", "permintaan.butir[1].lembar"
FEE_RULES, LOW_BID_RULES = "aturan/informasi.yaml", "aturan/harga-rendah.yaml"
_NOW = datetime(2026, 12, 21, 2, 30, tzinfo=UTC)

_FEE_PAPERS = {
    "naskah/tagihan.docx": (
        "Nomor {{ nomor }}. {% for b in permintaan.butir %}{{ b.uraian }}; {% endfor %}"
        "{{ fakta.lembar }} lembar, {{ hasil.tagihan | rupiah }}, paling lambat {{ fakta.batas | tanggal }}."
    ),
    "naskah/tanda-lunas.docx": "Nomor {{ nomor }}. Diterima {{ hasil.tagihan | rupiah }}, {{ fakta.lembar }} lembar.",
}
_LOW_BID_PAPERS = {
    "naskah/surat-harga-rendah.docx": (
        "Nomor {{ nomor }}. {{ fakta.jumlah_rendah }} penawaran di bawah {{ hasil.ambang | rupiah }}."
    ),
}


def write_files(folder, files):
    """Add files to an office. The text of a .docx file is its only paragraph."""
    for name, text in files.items():
        file = folder / name
        file.parent.mkdir(exist_ok=True, parents=True)
        file.write_bytes(build_template(text) if name.endswith(".docx") else text.encode())
    return folder


def write_fee_office(folder, files=None):
    shutil.copytree(INPUTS / "fee", folder)
    return write_files(folder, _FEE_PAPERS | (files or {}))


def write_low_bid_office(folder):
    write_office(folder)
    shutil.copytree(INPUTS / "low-bid", folder, dirs_exist_ok=True)
    return write_files(folder, _LOW_BID_PAPERS)


def replace_text(file, old, new):
    text = file.read_text("utf-8")
    assert old in text
    file.write_text(text.replace(old, new), "utf-8")


def load_case(name, values=None):
    """Return the case ``fee`` or ``low-bid``, with other values at some places."""
    return with_values(load_yaml((INPUTS / f"{name}.yaml").read_text("utf-8")), values or {})


def open_desk(folder):
    office = Office.open(folder)
    return Desk(lambda: office, lambda: _NOW)


def connect_owner(desk):
    return TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})


def read_paper(office, case, paper):
    (made,) = office.render(case, only=[paper])
    return whole_text(made.content)


def write_small_office(folder, rules, files=None):
    """Write an office with a regulation of its own, whose rules are one file."""
    profile = (INPUTS / "fee/profil.yaml").read_text("utf-8")
    basics = {"profil.yaml": profile, "aturan/regulasi.yaml": "{id: uji, judul: Uji}", "aturan/a.yaml": rules}
    basics["aturan/peran.yaml"] = "peran: [{id: ppid, nama: PPID}]"
    return write_files(folder, basics | (files or {}))


def write_fuel_office(folder):
    """Write an office that chooses an approver by litres, with branches in order."""
    paper = {"naskah/kupon.docx": "Nomor {{ nomor }}. {{ fakta.liter }} liter, pajak {{ parameter.pajak }}%."}
    return write_small_office(folder, (INPUTS / "fuel-rules.yaml").read_text("utf-8"), paper)


def build_claim(sop="bbm", **answers):
    return {"kasus": "klaim", "sop": sop, "tanggal": "2026-12-18", "fakta": answers}
