"""A tender's issued award, and what changes its bidders' results."""

from pbj_rules import with_values
from tests.app.questions import CHANGED, NEW_WINNER, RENAMED, issue_confirming
from tests.documents.fields.bidders.tender import load_award, load_tender

WHO = "Pokja"
RESULTS = {f"penyedia[{number}].penawaran.memenuhi": "ya" for number in (1, 2, 4, 5)}
UNPROVEN = {"sesuai": False, "alasan": "Akta aslinya tidak dapat ditunjukkan"}
WINNER_UNSTATED = {"penyedia[2].penawaran.memenuhi": None}  # so that a later failure contradicts no stated pass


def load_stated_tender(values=None):
    """Return the whole package, with what its final papers may not guess."""
    stated = {f"penyedia[{number}].penawaran.memenuhi": True for number in (1, 4, 5)}
    stated |= {f"penyedia[{number}].pkp": True for number in (1, 2)}
    stated["isian.belanja.jenis"] = "pekerjaan konstruksi"
    return with_values(load_tender(stated), values or {})


def issue_award(desk):
    names = [one.id for one in desk.begin(load_award(RESULTS), WHO).papers]
    desk.paper_sets.issue(1, WHO, names[: names.index("pengumuman-pemenang") + 1])


def correct_award(desk, changes):
    """Return the warnings of each correction."""
    desk.fill(1, WHO, changes)
    desk.corrections.begin(1, WHO, "ba-evaluasi", "Evaluasi keliru")
    names = [pending.naskah for pending in desk.package(1).pending]
    return {name: issue_corrections(desk, name)[0].catatan or "" for name in names}


def issue_corrections(desk, *names):
    """Return corrected papers, after confirming what they change and whom they still fail for a sanction."""
    return issue_confirming(desk, 1, names, CHANGED, NEW_WINNER, RENAMED, "sanksi", who=WHO)


def import_list(client, name, npwp, lost=0):
    """``lost``: how many running sanctions the page is told that the new list may lack."""
    table = f"nama,npwp,mulai,selesai,nomor_sk\n{name},{npwp},2025-11-01,2027-11-01,800/12/2025\n"
    client.post("/daftar-hitam", files={"berkas": ("hitam.csv", table)}, data={"hilang": lost}).raise_for_status()
