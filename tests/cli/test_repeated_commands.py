"""A repeated command takes all that it needs from the disk cache, also in an office with its own rules and papers."""

import json
import shutil
import subprocess
import sys

from tests.journeys.calculating.offices import INPUTS, LETTER, write_fee_office, write_files, write_low_bid_office

# Every entry that is built goes to `put`, whether that then stores or declines it.
RUN_COMMANDS = """
import contextlib, io, json, sys, traceback
from pbj_rules.cli.main import main
from pbj_rules.runtime import cache

built, put = [], cache.put

def note_entry(key, entry):
    built.append([command, [frame.name for frame in traceback.extract_stack()[-5:-1]]])
    put(key, entry)

cache.put = note_entry
for command in json.loads(sys.argv[1]):
    with contextlib.redirect_stdout(io.StringIO()) as printed:
        status = main(command)
    assert status == 0, (command, printed.getvalue())
print(json.dumps(built))
"""
OWN_ROLES = {"aturan/peran.yaml": "peran: [{id: atasan, nama: Atasan PPID}]"}  # with them its rules stand alone
OWN_FIELDS = {f"isian/{LETTER}.yaml": "isian: {}"}


def list_commands(office, case, decision, paper):
    commands = [
        ["check"],
        ["check", case],
        ["run", case, "--out", f"{office}-hasil"],
        ["test", f"{office}/kasus"],
        ["explain", case],
        ["missing", case],
        ["why-not", case, decision],
        ["schedule", case],
        ["fields", paper],
        ["facts"],
        ["sop"],
        ["schema"],
    ]
    return [[*command, "--kantor", office] for command in commands]


def add_case(folder, name, decision):
    write_files(folder, {"kasus/harapan.yaml": f"{name}: {{keputusan: {{{decision}}}}}"})
    shutil.copy(INPUTS / f"{name}.yaml", folder / "kasus")


def list_built(commands, folder):
    command = [sys.executable, "-c", RUN_COMMANDS, json.dumps(commands)]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)


def test_the_second_run_builds_nothing(tmp_path):
    procurement = write_files(write_low_bid_office(tmp_path / "pengadaan"), OWN_FIELDS)
    add_case(procurement, "low-bid", "harga-rendah: diklarifikasi")
    copying = write_fee_office(tmp_path / "salinan", OWN_ROLES)
    add_case(copying, "fee", "pungutan: ditagih")
    commands = [
        *list_commands("pengadaan", "pengadaan/kasus/low-bid.yaml", "harga-rendah=wajar", LETTER),
        *list_commands("salinan", "salinan/kasus/fee.yaml", "pungutan=ditagih", "tagihan"),
    ]
    assert list_built(commands, tmp_path) != []
    assert list_built(commands, tmp_path) == []
