"""The command, the library with either register, and `Desk` print the same words, whatever happens to a case."""

import json
import re
from collections import Counter
from contextlib import ExitStack, redirect_stdout
from io import StringIO
from pathlib import Path
from random import Random
from tempfile import mkdtemp

import pytest

from pbj_rules import Desk, InputError, Office, with_values
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from tests.app.offices import borrow_office
from tests.documents.reading_word import whole_text
from tests.journeys.case_views.hosts import (
    AWARD,
    EARLIER,
    EXAMPLE,
    LISTED,
    SECOND,
    WHO,
    Host,
    OfficeStore,
    create_office,
    list_codes,
    load_sample,
)
from tests.support.answering import ANSWER
from tests.support.trials import subset

BLANK = re.compile(r"\[nomor[^\]]*\.{4,}\]", re.IGNORECASE)
SAMPLES = [
    "mulai/audit-30-hari",
    "mulai/daftar-hitam-bersih",
    "mulai/kuorum-gagal",
    "mulai/pemenang-oleh-pa",
    "mulai/pemenang-oleh-pokja",
    "pembelian-langsung/pembelian-lengkap-kuitansi",
    "e-purchasing/katalog-lengkap-tanpa-hps",
    "pengadaan-langsung/spk-lengkap-barang",
    "tender-cepat/tender-cepat-lengkap",
    "proses-utama/tender-yang-diketik",
]


class Walk:
    """One case in four offices. Each step is taken by every route, and their papers are compared."""

    def __init__(self, case, offices, folder):
        self.case, self.folder = case, folder
        self.command, self.store, self.host = offices[0], OfficeStore(offices[1]), Host(offices[2])
        self.desk = Desk(lambda: offices[3], get_parts(offices[3]).now)
        self.offices = offices
        self.package = self.desk.begin(case, WHO).id
        self.issued = {}

    def edit(self, values):
        print("edit", values)
        self.case = with_values(self.case, values)
        self.desk.fill(self.package, WHO, values)

    def import_list(self, name, npwp):
        table = self.folder / "hitam.csv"
        table.write_text(f"nama,npwp,mulai,selesai\n{name},{npwp},2025-04-26,2027-04-25\n", "utf-8")
        for index, office in enumerate(self.offices):
            folder = get_parts(office).folder
            assert main(["blacklist", str(table), "--tanggal", "2026-04-20", "--kantor", str(folder)]) == 0
            self.offices[index] = Office.open(folder)
        self.store.office, self.host.office = self.offices[1:3]

    def run_command(self, name, *options):
        """Return the paper's text, or the code of the refusal."""
        out = Path(mkdtemp(dir=self.folder))
        file = out / "kasus.json"
        file.write_text(json.dumps(self.case, default=str), "utf-8")
        folder = get_parts(self.command).folder
        arguments = ["--kantor", str(folder), "--out", str(out), "--only", name, "--json", *options]
        with redirect_stdout(StringIO()) as printed:
            status = main(["run", str(file), *arguments])
        if status:
            return json.loads(printed.getvalue())["kesalahan"][0]["kode"]
        (paper,) = out.glob("*.docx")
        return whole_text(paper.read_bytes())

    def draft(self, name):
        stored, recorded = self.store.prepare(self.case), self.host.prepare(self.case)
        (draft,), (hosted,) = stored.render([name]), recorded.render([name])
        text = whole_text(draft.content)
        assert hosted.content == draft.content
        assert hosted.peringatan == draft.peringatan
        assert self.run_command(name) == text
        assert whole_text(self.desk.download(self.package, name, draft="sudah-terbit" not in list_codes(draft))) == text
        for result in recorded.result, self.desk.package(self.package).result:
            assert result.peserta == stored.result.peserta
            assert result.pemeriksaan == stored.result.pemeriksaan
        return draft

    def issue(self, name):
        """Return the final paper, or None if all routes refuse it, as its draft must have said.

        The questions that the draft names are answered, once all routes have refused it for them.
        """
        draft = self.draft(name)
        places = [place for warning in draft.peringatan if warning.tingkat != "salah" for place in warning.tempat]
        if questions := [place for place in places if place.startswith("alasan.")]:
            assert self.try_routes(name)[0] is None
            self.edit(dict.fromkeys(questions, ANSWER))
            draft = self.draft(name)
        errors = [warning for warning in draft.peringatan if warning.tingkat == "salah" or warning.kode == "kosong"]
        final, outcome = self.try_routes(name)
        if "sudah-terbit" in list_codes(draft):  # it comes back whatever was found since, if its case still agrees
            errors = [code for code in list_codes(draft) if code in ("kasus-berubah", "keputusan-berbalik")]
        assert bool(errors) == (final is None), str(errors)
        if final is not None:
            assert fill_number(whole_text(draft.content), final.nomor) == outcome
            self.issued[name] = final
        return final

    def try_routes(self, name):
        """Issue a paper by every route. Return it and its text, or None and the code of the refusal."""
        print("issue", name)
        final, outcome = attempt(lambda: self.store.issue(self.case, [name])[0])
        assert attempt(lambda: self.host.issue(self.case, [name])[0])[1] == outcome
        assert attempt(lambda: self.desk.issue(self.package, WHO, name))[1] == outcome
        assert self.run_command(name, "--final") == outcome
        return final, outcome

    def correct(self, name):
        paper, _, copy = name.partition(".")
        entry = f"isian.{paper}[{copy}]" if isinstance(self.case["isian"].get(paper), list) else f"isian.{paper}"
        old = self.issued[name]
        self.edit({f"{entry}.koreksi": {"nomor": old.nomor or old.kode, "sebab": "Salah ketik"}})
        return self.issue(name)


def fill_number(text, number):
    """Put the running part of a paper's number into its draft."""
    for running in re.findall(r"\d+", number):
        filled = BLANK.sub(running, text)
        if filled.lower().count(number.lower()) > text.lower().count(number.lower()):
            return filled
    return text


def attempt(issue):
    try:
        paper = issue()
    except InputError as error:
        return None, error.problems[0].kode
    return paper, whole_text(paper.content)


def load_unnumbered(sample):
    """Return a sample whose numbers are left to the register, and the names of its papers."""
    case = EXAMPLE.engine.read(load_sample(sample)).to_dict()
    names, copies = [], Counter()
    for paper in EXAMPLE.render(case):
        copies[paper.id] += 1
        names.append(f"{paper.id}.{copies[paper.id]}")
        entries = case["isian"].get(paper.id, {})
        for entry in entries if isinstance(entries, list) else [entries]:
            entry.pop("nomor", None)
    return case, names


def list_edits(case, random):
    mark = random.randrange(1, 100)
    edits = []
    if case.get("paket"):
        edits.append({"paket.lokasi": f"Desa {mark}"})
    if "auditor" in case.get("pejabat", {}):
        edits.append({"pejabat.auditor.nama": f"Auditor {mark}"})
    if not case.get("penyedia"):
        return edits
    number = random.randrange(len(case["penyedia"])) + 1
    firm = case["penyedia"][number - 1]
    edits.append({f"penyedia[{number}].alamat": f"Jalan Lain {mark}"})
    price = firm.get("penawaran", {}).get("harga")
    if price and len(case["penyedia"]) > 1:
        sanction = {"nama": firm["nama"], "npwp": firm["npwp"], "mulai": "2019-01-01", "selesai": "2030-01-01"}
        edits.append({f"penyedia[{number}].penawaran.harga": int(float(price) * 0.97)})
        edits.append({"daftar_hitam": [] if case.get("daftar_hitam") else [sanction]})
    return edits


@pytest.fixture
def offices(tmp_path_factory):
    with ExitStack() as stack:
        yield [stack.enter_context(borrow_office(tmp_path_factory)) for _ in range(4)]


@pytest.mark.parametrize(
    ("sample", "seed"), subset([(sample, seed) for sample in SAMPLES for seed in (1, 2)], [(SAMPLES[0], 1)])
)
@pytest.mark.sample(2)
def test_the_routes_agree_at_every_step(sample, seed, offices, tmp_path):
    random = Random(f"{sample} {seed}")
    case, names = load_unnumbered(sample)
    walk = Walk(case, offices, tmp_path)
    disturbed = random.sample(names[1:], min(3, len(names) - 1))
    for name in names:
        if name in disturbed and walk.issued:
            walk.edit(random.choice(list_edits(walk.case, random)))
            earlier = random.choice(list(walk.issued))
            if random.random() < 0.5:
                walk.correct(earlier)
            else:
                walk.issue(earlier)
        walk.issue(name)
    assert len(walk.issued) > 1


def test_the_routes_keep_the_winner_when_a_sanction_ends_and_a_bid_is_mended(offices, tmp_path):
    walk = Walk(EXAMPLE.engine.read(LISTED).to_dict(), offices, tmp_path)
    for route in walk.store, walk.host, OfficeStore(walk.command):
        route.issue(walk.case, EARLIER)
    walk.desk.paper_sets.issue(walk.package, WHO, EARLIER)
    walk.edit({"daftar_hitam": [], "penyedia[3].penawaran.harga": 900_000_000})
    assert f"{SECOND} ditetapkan sebagai" in whole_text(walk.issue(AWARD).content)


@pytest.mark.lama
def test_the_routes_agree_when_the_offices_list_changes(tmp_path):
    offices = [create_office(tmp_path / f"kantor-{number}") for number in range(4)]
    walk = Walk(with_values(LISTED, {"daftar_hitam": None}), offices, tmp_path)
    first, second, _ = LISTED["penyedia"]
    walk.import_list(first["nama"], first["npwp"])
    for name in EARLIER:
        assert walk.issue(name)
    walk.import_list(second["nama"], second["npwp"])
    assert walk.issue(AWARD) is None
    walk.import_list("CV Lain Sekali", "09.999.999.9-733.000")
    assert f"{SECOND} ditetapkan sebagai" in whole_text(walk.issue(AWARD).content)
    assert walk.correct("ba-evaluasi")
