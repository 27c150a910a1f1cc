"""A seeded random mix of office work: issued papers, decisions and numbers must survive all of it."""

import random
import re
from collections import Counter
from contextlib import ExitStack
from datetime import UTC, datetime
from itertools import count
from pathlib import Path

import pytest
import yaml
from attrs import evolve

from pbj_rules import InputError, Office
from pbj_rules.cli.init import write_office
from pbj_rules.office.backup import back_up, restore
from tests.app.rule_edits import BROKEN, WHO, extend_template, open_desk, set_rules
from tests.support.answering import issue_stored
from tests.support.trials import subset


def rename_officials(file):
    """Return a file's text without the example's officials, who sign nothing under an office's own letterhead."""
    return re.sub(r"\bNama ([\w ]+) Contoh", r"\1 Uji", file.read_text(encoding="utf-8"))


CASE = yaml.safe_load(rename_officials(Path(__file__).parents[1] / "releases/kasus.yaml"))
NOW = datetime(2020, 7, 1, tzinfo=UTC)  # after the last paper of the case
NEW_QUESTION = {
    "fakta.yaml": "fakta: [{id: izin, judul: Izin Sekda, tipe: ya-tidak, pertanyaan: 'Diizinkan?'}]",
    "persiapan.yaml": """
sop: persiapan-pemilihan
baris:
  - label: "2k"
    kegiatan: Sekda memberi izin atau catatan
    keputusan:
      - id: izin-sekda
        judul: Izin Sekda
        cabang:
          - {aturan: izin-ya, nilai: diizinkan, jika: izin = ya, lanjut: "3", kutipan: izin}
          - {aturan: izin-tidak, nilai: bercatatan, jika: izin = tidak, lanjut: "3", kutipan: catatan}
""",
}
RULES = ({}, NEW_QUESTION, BROKEN)
EDITS = ("rename_case", "rename_unit", "edit_rules", "edit_template", "edit_profile", "move", "restore")
WORK = ("begin", *["answer"] * 4, *["issue"] * 4)


def drop_number(entries):
    if isinstance(entries, list):
        return [drop_number(one) for one in entries]
    return {key: value for key, value in entries.items() if key != "nomor"}


def summarize(package):
    result = package.evaluated
    return result.status, result.jalur, result.keputusan


class OfficeLife:
    """An office, and a model of what it must remember. Each action returns whether it did anything."""

    def __init__(self, home, databases, seed):
        self.home, self.databases, self.random, self.serial = home, databases, random.Random(seed), count(1)
        self.folder, self.rules = home / "kantor", {}
        write_office(self.folder)
        profile = self.folder / "profil.yaml"
        profile.write_text(rename_officials(profile), encoding="utf-8")
        self.desk = evolve(open_desk(self.folder, next(databases)), now=lambda: NOW)
        self.unit_names = [CASE["paket"]["perangkat_daerah"]]
        self.decided, self.issued = {}, {}

    def pick(self, wanted=lambda _: True):
        packages = [one for one in self.desk.packages() if wanted(one)]
        return self.random.choice(packages) if packages else None

    def remember(self, package):
        self.decided[package.stored.id] = summarize(package)
        return True

    def begin(self):
        unit = self.random.choice((str, str.upper, str.lower))(self.random.choice(self.unit_names))
        entries = {paper: drop_number(given) for paper, given in CASE["isian"].items()}
        entries["dok-persiapan-pengadaan"] = CASE["isian"]["dok-persiapan-pengadaan"]  # cited, not issued here
        case = CASE | {"kasus": f"paket {next(self.serial)}", "fakta": {}, "isian": entries}
        case["paket"] = CASE["paket"] | {"perangkat_daerah": unit, "metode_pemilihan": "Seleksi"}
        case["alasan"] = {"hasil-reviu-dokumen-tidak-cocok": "jawaban acak"}  # the entries fit only one of the walks
        if self.rules is BROKEN:
            with pytest.raises(InputError, match=r"parameter\.yaml"):
                self.desk.begin(case, WHO)
            return False
        package = self.desk.begin(case, WHO)
        assert (package.questions[0].fakta == "izin") == (self.rules is NEW_QUESTION)
        return self.remember(package)

    def answer(self):
        if package := self.pick(lambda one: one.evaluated.menunggu):
            question = package.questions[0]
            value = self.random.choice(question.pilihan or (True, True, question.kunjungan > 1))
            return self.remember(self.desk.answer(package.stored.id, WHO, question.fakta, value))
        return False

    def issue(self):
        package = self.pick()
        drafts = [one.id for one in package.papers if one.keadaan != "terbit"]
        if drafts:  # the first, because a paper cites the numbers of earlier ones
            (paper,) = issue_stored(self.desk, package.stored.id, WHO, drafts[:1])  # a rename or a restore asks
            assert paper.nomor
            self.issued.setdefault(package.stored.id, []).append(paper)
        return bool(drafts)

    def rename_case(self):
        name = f"nama baru {next(self.serial)}"
        self.desk.fill(self.pick().stored.id, WHO, {"kasus": name, "paket.nama": name})
        return True

    def rename_unit(self):
        self.unit_names.append(f"Dinas Contoh {next(self.serial)}")
        self.desk.rename_unit(*self.unit_names[-2:])
        return True

    def edit_rules(self):
        self.rules = RULES[(RULES.index(self.rules) + 1) % len(RULES)]
        set_rules(self.folder, self.rules)
        return True

    def edit_template(self):
        paper = self.random.choice(("permohonan-pemilihan", "sk-pokja"))
        extend_template(self.folder, paper, f"Catatan {next(self.serial)}")
        return True

    def edit_profile(self):
        file, serial = self.folder / "profil.yaml", next(self.serial)
        profile = yaml.load(file.read_text(encoding="utf-8"), yaml.CSafeLoader)
        profile["kantor"]["nama"] = profile["kop"]["nama"] = f"Bagian Pengadaan {serial}"
        profile["nomor"]["pola"] = self.random.choice(("027/{urut}/{kode}/{tahun}", "{kode}/{urut}/{tahun}"))
        file.write_text(yaml.dump(profile, Dumper=yaml.CSafeDumper, sort_keys=False), encoding="utf-8")
        return True

    def move(self):
        if package := self.pick(lambda one: one.evaluated.menunggu and one.has_newer_rules):
            self.remember(self.desk.preview_rules(package.stored.id).after)  # the move must do what was shown
            self.desk.move_rules(package.stored.id, WHO, "Aturan baru")
        return package is not None

    def restore(self):
        """Go on in a new folder and store, as on a new machine."""
        self.folder = self.home / f"kantor-{next(self.serial)}"
        back_up(Office(self.desk.office()), self.folder.with_suffix(".cadangan"))
        restore(self.folder.with_suffix(".cadangan"), self.folder, next(self.databases))
        self.desk = evolve(open_desk(self.folder), now=lambda: NOW)
        return True

    def check(self):
        packages = {one.stored.id: one for one in self.desk.packages()}
        assert {number: summarize(one) for number, one in packages.items()} == self.decided
        for number, papers in self.issued.items():
            listed = [one.nomor for one in packages[number].papers if one.keadaan == "terbit"]
            assert sorted(listed) == sorted(one.nomor for one in papers)
            assert [one.paper.content for one in self.desk.list_issued(number)] == [one.content for one in papers]
        printed = [(paper.id, paper.nomor) for papers in self.issued.values() for paper in papers]
        running = [(one.letter.paper, one.year, one.number) for one in self.desk.office().numbers()]
        assert len(set(printed)) == len(printed) == len(set(running)) == len(running)


@pytest.fixture
def databases(address, request):
    """Return an iterator of empty stores; None stands for the office's own file."""

    def create(cleanup):
        if "://" not in address:
            while True:
                yield None
        import psycopg

        yield address
        server = request.getfixturevalue("postgresql")
        admin = cleanup.enter_context(psycopg.connect(server.format("postgres"), autocommit=True))
        for number in count():
            admin.execute(f"CREATE DATABASE pulih_{number}")
            cleanup.callback(admin.execute, f"DROP DATABASE pulih_{number} WITH (FORCE)")
            yield server.format(f"pulih_{number}")

    with ExitStack() as cleanup:
        yield create(cleanup)


@pytest.mark.parametrize(("seed", "rounds"), subset([(1, 1), (2, 5), (3, 5), (4, 5)], slice(1)))
@pytest.mark.sample(1)
def test_nothing_issued_or_decided_changes(tmp_path, databases, seed, rounds):
    life = OfficeLife(tmp_path, databases, seed)
    steps = ["begin", "issue", "issue", "answer", "answer", "answer", "begin", "issue", "edit_rules", "move"]
    for _ in range(rounds):
        steps += life.random.sample((*EDITS, *WORK), len(EDITS) + len(WORK))
    done = Counter()
    for step in steps:
        print(step)  # pytest shows the sequence of a failing run
        done[step] += getattr(life, step)()
        life.check()
    print(done)
    assert all(done[step] for step in (*EDITS, *WORK))
    assert any(status == "selesai" for status, *_ in life.decided.values())
    assert max(one.number for one in life.desk.office().numbers()) > 1
