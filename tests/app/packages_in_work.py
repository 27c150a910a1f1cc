"""Sample packages whose numbers come from the register, and the words of their papers."""

from copy import deepcopy
from functools import cache

from pbj_rules import InputError, Office
from pbj_rules.runtime.resources import samples_directory
from tests.documents.reading_word import whole_text
from tests.support.internals import get_view
from tests.support.perbup_samples import APPROVED_REPORT, read_answers

WHO = "Staf"
PURCHASE = "pembelian-langsung/pembelian-lengkap-kuitansi"
SPK = "pelaksanaan-kontrak/surat-perintah-kerja"
TENDER = "proses-utama/tender-yang-diketik"


def load_unnumbered(sample):
    return deepcopy(_remove_numbers(sample))


@cache
def _remove_numbers(sample):
    office = Office.open()
    prepared = office.prepare(samples_directory() / f"{sample}.yaml")
    file, made = prepared.typed.to_dict(), {one.id for one in get_view(prepared).productions}
    for paper in made & file["isian"].keys():
        for entries in file["isian"][paper] if isinstance(file["isian"][paper], list) else [file["isian"][paper]]:
            entries.pop("nomor", None)
    return file


def approve_report(desk, number):
    """Give the answers that take a periodic report to its approval. Return the package."""
    for fact, answer in read_answers(APPROVED_REPORT).items():
        desk.answer(number, WHO, fact, answer)
    return desk.package(number)


def read_words(desk, number, paper, *, draft=False):
    return whole_text(desk.download(number, paper, draft=draft))


def issue_all(desk, number):
    """Issue whatever can be issued, in as many passes as it takes. Return the names of the rest."""
    while True:
        waiting = [one.id for one in desk.package(number).papers if one.keadaan != "terbit"]
        if not [paper for paper in waiting if try_issue(desk, number, paper)]:
            return waiting


def try_issue(desk, number, paper):
    try:
        return desk.issue(number, WHO, paper)
    except InputError:
        return None


def list_pending(desk, number):
    return [one.naskah for one in desk.package(number).pending]
