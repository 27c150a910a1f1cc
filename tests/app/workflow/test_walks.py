"""Whatever clerks do to a package, its issued Word files agree. Seeded walks that read only those files."""

import json
import random
import re
from contextlib import suppress
from datetime import timedelta

import pytest
import yaml

from pbj_rules import Desk, InputError
from pbj_rules.cli.main import main
from pbj_rules.values.formatting import tanggal_panjang
from tests.app.packages_in_work import PURCHASE, SPK, TENDER, WHO, list_pending, load_unnumbered
from tests.documents.reading_word import whole_text
from tests.support.answering import issue_stored
from tests.support.trials import subset

NUMBER = r"\b\d{3}/\d+/[A-Za-z0-9/-]+/\d{4}"
OFFICIAL = {"pangkat": "Penata (III/c)", "jabatan": "PPK", "sk": "Keputusan PA Nomor 5", "alamat": "Jalan Contoh 2"}


def price_purchase(step):
    price = 2_220_000 + 1_000 * step
    return 10 * price, {"isian.nota-pesanan.rincian[1].harga_satuan": price}


def price_spk(step):
    price = 3_300_000 + 100 * step
    total = dict.fromkeys(("isian.kontrak.nilai", "penyedia[1].penawaran.harga"), 45 * price)
    return 45 * price, {**total, "isian.kontrak.barang[1].harga_satuan": price}


def price_tender(step):
    total = 2_352_000_000 + 330_000 * step
    return total, {"paket.hps": total, "isian.hps.rincian[1].harga_satuan": 512_000_000 + 100_000 * step}


SAMPLES = {PURCHASE: (price_purchase, 1), SPK: (price_spk, 1), TENDER: (price_tender, 2)}


class Walk:
    """``spellings``: every value that an amount or a party has had. Papers in force may show one of each."""

    def __init__(self, folder, sample, seed):
        self.folder, self.desk, self.random = folder, Desk.open(folder), random.Random(seed)
        self.price, self.winner = SAMPLES[sample]
        file = load_unnumbered(sample)
        package = self.desk.begin(file, WHO)
        self.id, self.step, self.log, self.texts = package.id, 0, [], {}
        profile = (folder / "profil.yaml").read_text(encoding="utf-8")
        self.outside = set(re.findall(NUMBER, json.dumps(file) + profile))  # papers that the office did not issue here
        self.spellings = {
            "amount": [f"{self.price(0)[0]:,}".replace(",", ".")],
            "supplier": [file["penyedia"][self.winner - 1]["nama"]],
            "ppk": [
                file.get("pejabat", {}).get("ppk", {}).get("nama") or self.find_ppk(yaml.safe_load(profile))["nama"]
            ],
        }
        self.has_contradicted = self.is_partly_corrected = False

    def find_ppk(self, profile):
        units = profile["perangkat_daerah"]
        unit = units["Dinas Kesehatan"] if isinstance(units, dict) else units[0]
        return unit["pejabat"]["ppk"]

    def list_in_force(self):
        copies = [one for one in self.desk.list_issued(self.id) if one.superseded_by is None]
        for one in copies:
            if one.paper.kode not in self.texts:
                self.texts[one.paper.kode] = whole_text(one.paper.content)
        return [(one, self.texts[one.paper.kode]) for one in copies]

    def choose_draft(self):
        drafts = [one.id for one in self.desk.package(self.id).papers if one.keadaan != "terbit"]
        return self.random.choice([drafts[0], drafts[0], *drafts[:2]]) if drafts else None

    def choose_issued(self):
        return self.random.choice([one for one, _ in self.list_in_force()] or [None])

    def enter(self, kind, spelling, values):
        self.has_contradicted |= any(old in text for old in self.spellings[kind] for _, text in self.list_in_force())
        self.spellings[kind].append(spelling)
        self.desk.fill(self.id, WHO, values)

    def try_issue(self, paper):
        """Return whether a paper is issued once its questions are answered."""
        try:
            issue_stored(self.desk, self.id, WHO, [paper])
        except InputError:
            return False
        return True

    def issue(self):
        if paper := self.choose_draft():
            self.try_issue(paper)

    def issue_by_command(self):
        if paper := self.choose_draft():
            file = self.folder.parent / "kasus.json"
            file.write_text(json.dumps(self.desk.package(self.id).typed.to_dict()), encoding="utf-8")
            out = self.folder.parent / f"keluar-{self.step}"
            main(["run", str(file), "--final", "--only", paper, "--kantor", str(self.folder), "--out", str(out)])

    def edit_amount(self):
        total, values = self.price(self.step)
        self.enter("amount", f"{total:,}".replace(",", "."), values)

    def edit_supplier(self):
        name = f"CV Pengganti {self.step:03}"
        self.enter("supplier", name, {f"penyedia[{self.winner}].nama": name})

    def edit_official(self):
        name = f"Pejabat Lain {self.step:03}"
        self.enter("ppk", name, {"pejabat.ppk": {**OFFICIAL, "nama": name, "nip": f"9{self.step:017}"}})

    def edit_profile(self):
        name = f"Pejabat Profil {self.step:03}"
        self.spellings["ppk"].append(name)
        self.desk.settings.edit(lambda profile: self.find_ppk(profile).update(nama=name))

    def edit_issued_heading(self):
        if one := self.choose_issued():
            paper, _, at = one.name.partition(".")
            place, self.has_contradicted = self.desk.package(self.id).place_of(paper, int(at or 1)), True
            typed = f"027/{self.step}/KETIK/{one.day.year}"
            name, value = self.random.choice([("nomor", typed), ("tanggal", one.day - timedelta(1))])
            self.desk.fill(self.id, WHO, {f"{place}.{name}": str(value)})

    def undo(self):
        self.desk.undo(self.id, WHO)

    def correct(self, others=None):
        pending = list_pending(self.desk, self.id)
        if paper := self.random.choice(pending) if pending else getattr(self.choose_issued(), "name", None):
            self.has_contradicted = True
            begun = self.desk.corrections.begin(self.id, WHO, paper, "salah ketik", others)
            for one in begun.pending:
                if one.dimulai:
                    self.is_partly_corrected |= self.try_issue(one.naskah)

    def correct_alone(self):
        self.correct(others=())

    def take_step(self, acts):
        self.step += 1
        act = self.random.choice(acts)
        self.log.append(act)
        with suppress(InputError):  # a refusal is a right answer; only what is issued counts
            getattr(self, act)()
        self.check()

    def check(self):
        pending, papers = list_pending(self.desk, self.id), self.list_in_force()
        assert self.has_contradicted or not pending, self.log
        self.is_partly_corrected &= bool(pending)
        copies = self.desk.list_issued(self.id)
        registered = {one["nomor"] for one in self.desk.register()["terbit"]}
        for one, text in papers:
            assert set(re.findall(NUMBER, text)) <= registered | self.outside, (one.name, self.log)
        if self.is_partly_corrected:
            return
        for kind, spellings in self.spellings.items():
            printed = {value: one.name for one, text in papers for value in spellings if value in text}
            assert len(printed) <= 1, (kind, self.log)
        for cited in (one for one in copies if one.paper.nomor):
            for one, text in papers:
                if one is not cited and one.name != cited.name:
                    days = re.findall(rf"{cited.paper.nomor},?\s+(?:tanggal\s+)?(\d+ \w+ \d{{4}})", text)
                    assert set(days) <= {tanggal_panjang(cited.day)}, (one.name, cited.name, self.log)


ISSUES = ["issue"] * 6 + ["issue_by_command"]
EDITS = ["edit_amount", "edit_supplier", "edit_official", "edit_profile", "edit_issued_heading", "undo"]
ACTS = [*ISSUES, *EDITS, "correct", "correct", "correct_alone"]
SEEDS = [0, *(pytest.param(seed, marks=pytest.mark.lama) for seed in range(1, 12))]


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("sample", subset(SAMPLES, [PURCHASE]))
@pytest.mark.sample(2)
def test_papers_in_force_agree(own_folder, sample, seed):
    walk = Walk(own_folder, sample, f"{sample}/{seed}")
    for _ in range(24):
        walk.take_step(ACTS)
    assert len(walk.list_in_force()) >= 3, walk.log


@pytest.mark.parametrize("sample", subset(SAMPLES, [PURCHASE]))
def test_ordinary_work_leaves_nothing_pending(own_folder, sample):
    walk = Walk(own_folder, sample, sample)
    for _ in range(4):
        walk.take_step(EDITS[:4])
    for _ in range(10):
        walk.take_step(ISSUES)
    walk.take_step(["edit_profile"])
    walk.take_step(ISSUES)
    assert (walk.has_contradicted, len(walk.list_in_force()) >= 5) == (False, True)
