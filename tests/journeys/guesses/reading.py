"""Issues a package's papers as a program does, and reads what they print and warn of."""

import re

from pbj_rules import Office
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.inputs.paper_keys import PaperKey
from tests.app.workflow.money import read_amounts
from tests.documents.reading_word import whole_text
from tests.journeys.guesses.cases import WHO
from tests.support.answering import UNCONFIRMED, refuse

UNCHOSEN = "belum-dipilih"
COPIED = "disalin"
_CONTRACT = ("sppbj", "spk", "spmk", "spp", "adendum-kontrak", "ba-pemeriksaan-hasil", "bast", "ba-pembayaran")


def list_papers_up_to(package, last):
    """Return the names of the papers that are issued before one, and its own."""
    names = list(package.produced)
    if package.typed.sop == "tahap-kontrak":
        names = [name for kind in _CONTRACT for name in names if PaperKey.from_name(name).id == kind]
    elif last in ("ba-pembayaran", "perhitungan-denda"):
        return [name for name in names if name != last] + [last]
    keys = [PaperKey.from_name(name) for name in names]
    return names[: keys.index(PaperKey.from_name(last)) + 1]


def issue_up_to(desk, package, last):
    """Issue the papers up to one, and return them."""
    return desk.paper_sets.issue(package.id, WHO, list_papers_up_to(package, last))


def draft_up_to(desk, package, last):
    """Return the drafts of the papers up to one."""
    prepared = Office(desk.office()).prepare(package.stored.file)
    return [prepared.render([name])[0] for name in list_papers_up_to(package, last)]


def refuse_up_to(desk, package, last):
    """Return the problems with which the papers up to one are refused. None of them may be issued."""
    before = desk.list_issued(package.id)
    problems = refuse(lambda: issue_up_to(desk, package, last))
    assert desk.list_issued(package.id) == before
    return problems


def list_causes(problems):
    """Return the code and the place of each problem."""
    return [(problem.kode, index_place(problem.path)) for problem in problems]


def list_stopped_places(problems):
    """Return the places of the problems that no answer lifts. A check may name a guess, in its own words."""
    return [place for code, place in list_causes(problems) if code != UNCONFIRMED]


def issue_case(desk, case, last):
    """Store a case, issue its papers up to one, and return that one."""
    return issue_up_to(desk, desk.begin(case, WHO), last)[-1]


def list_warned_places(paper, code):
    """Return the places of a paper's warnings with this code. Each warning's sentence must name its first."""
    places = []
    for warning in paper.peringatan:
        if warning.kode == code:
            assert f"`{warning.tempat[0]}`" in warning.pesan
            places += map(index_place, warning.tempat)
    return places


def list_findings(paper):
    return [warning.pemeriksaan for warning in paper.peringatan if warning.kode == "temuan"]


def read_words(content):
    return " ".join(whole_text(content).split())


def read_money(content, label):
    """Return the first sum of money after some words, in whole rupiah; 0 if the paper lacks them."""
    found = re.search(rf"{label}[ :|]*Rp([0-9.]+)", read_words(content))
    return int(found[1].replace(".", "")) if found else 0


def read_taxes(content):
    """Return the PPN and the PPh that a receipt withholds."""
    return read_money(content, "PPN yang dipungut"), read_money(content, "PPh yang dipungut")


def read_receipt(content):
    return read_money(content, "Jumlah uang")


def read_penalty(content):
    return read_money(content, "Denda sebesar")


def read_gross(content):
    return read_amounts(content).gross


def read_retention(content):
    """Return what an SPK says of the retention."""
    return re.search(r"tanpa retensi|retensi [0-9]+%", read_words(content))[0]


def read_account(content):
    """Return the number of the account that a payment goes to."""
    return re.search(r"Nomor Rekening[ :|]*([0-9-]+)", read_words(content))[1]
