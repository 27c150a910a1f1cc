"""A tender's issued award, and what changes its bidders' results."""

from tests.documents.fields.bidders.tender import load_award

WHO = "Pokja"
RESULTS = {f"penyedia[{number}].penawaran.memenuhi": "ya" for number in (1, 2, 4, 5)}


def issue_award(desk):
    names = [one.id for one in desk.begin(load_award(), WHO).papers]
    desk.paper_sets.issue(1, WHO, names[: names.index("pengumuman-pemenang") + 1])


def correct_award(desk, changes):
    """Return the warnings of each correction."""
    desk.fill(1, WHO, changes)
    desk.corrections.begin(1, WHO, "ba-evaluasi", "Evaluasi keliru")
    return {one.naskah: desk.issue(1, WHO, one.naskah).catatan or "" for one in desk.package(1).pending}


def import_list(client, name, npwp, lost=0):
    """``lost``: how many running sanctions the page is told that the new list may lack."""
    table = f"nama,npwp,mulai,selesai,nomor_sk\n{name},{npwp},2025-11-01,2027-11-01,800/12/2025\n"
    client.post("/daftar-hitam", files={"berkas": ("hitam.csv", table)}, data={"hilang": lost}).raise_for_status()
