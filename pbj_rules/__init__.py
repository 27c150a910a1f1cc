"""pbj-rules: procurement SOPs as cited rules, and the official papers that their conclusions call for.

Start from `Office`: the shipped example, or a folder made by ``pbj init``. `Engine` has the rules without papers.

One decision:

    >>> from pbj_rules import Office
    >>> office = Office.open()
    >>> package = {"jenis": "barang", "pagu": 120_000_000_000}
    >>> decision = office.decide("penetap-pemenang", {"tanggal": "2027-03-01", "paket": package})
    >>> decision.nilai, decision.baris
    ('pa-kpa', 'tender-seleksi/11')

A whole case, and the paper that its decision calls for:

    >>> bids = {"perubahan_dokumen": [], "jumlah_penawaran": 2, "jumlah_penawaran_perpanjangan": 2}
    >>> prepared = office.prepare({"kasus": "contoh", "sop": "tender-seleksi", "tanggal": "2027-03-01", "fakta": bids})
    >>> (minutes,) = prepared.render(prepared.result.get_decision("kuorum-penawaran-perpanjangan"))
    >>> minutes.id
    'ba-tender-gagal'

``minutes.content`` is the Word file. Wrong or missing input raises `InputError`, which says what to change.
"""

from pbj_rules.runtime.exports import export_lazily

# A program that only renders a paper from the cache must not wait for the engine.
__all__, __getattr__ = export_lazily(__name__, __file__)
