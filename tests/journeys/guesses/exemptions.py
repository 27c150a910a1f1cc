"""All that the two guards let pass, each with its reason.

A word list is named by the value that it reads and by its first word. A place is written without row numbers.
"""

from fnmatch import fnmatchcase

EXEMPTIONS = {
    "jenis: jasa": "It reads the kind of purchase, which is a declared choice.",
    "pemeriksaan_beralasan: *": "It reads the ids of the checks for which somebody gave a reason.",
    "satuan: bulan": "The unit is typed for this contract. Any other unit asks for the amount of each bill.",
    "metode_pemilihan: harga terendah": "It proposes the evaluation method, which the form offers in an open field.",
    "metode_pemilihan: dua *": "It proposes how bids are submitted, also in an open field.",
    "paket.jenis": "The kind is what a person asks for with 'like this one'.",
    "paket.metode": "So is the method, which has a page of its own.",
    "penyedia.penawaran.nilai_teknis": "It only says that there is no score. Where one counts, a check asks for it.",
    "isian.*.satu_lembar": "It only says how the sheets are arranged.",
}


def is_exempted(name):
    return any(fnmatchcase(name, pattern) for pattern in EXEMPTIONS)
