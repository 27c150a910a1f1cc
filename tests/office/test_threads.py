"""Threads share one office, as the manual says that they may."""

import shutil
from concurrent.futures import ThreadPoolExecutor
from threading import Barrier

import yaml

from pbj_rules import Office, with_values
from tests.docs.harness import ROOT
from tests.documents.reading_word import every_text

EXAMPLE = ROOT / "docs/contoh/kota-umpama"
LETTER = "surat-harga-rendah"
THREADS = 8


def test_threads_that_begin_together_get_their_own_amounts_and_numbers(tmp_path):
    office = Office.open(shutil.copytree(EXAMPLE, tmp_path / "umpama"))
    case = yaml.safe_load((EXAMPLE / "kasus/dua-rendah.yaml").read_bytes())
    start = Barrier(THREADS)

    def issue(number):
        own = with_values(case, {"kasus": f"paket-{number}", "paket.hps": 880_000_000 + number * 1_000})
        start.wait()
        (letter,) = office.prepare(own).render([LETTER], final=True)
        return letter

    with ThreadPoolExecutor(THREADS) as pool:
        letters = list(pool.map(issue, range(THREADS)))
    assert {letter.nomor for letter in letters} == {f"027/{at}/POKJA-I/2026" for at in range(1, THREADS + 1)}
    for number, letter in enumerate(letters):
        threshold = f"Rp{704_000_000 + number * 800:,}".replace(",", ".")
        assert threshold in every_text(letter.content)
        assert letter.nomor in every_text(letter.content)
