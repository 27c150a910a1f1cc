"""The label of every price says whether it includes tax."""

import re
from fnmatch import fnmatchcase

from pbj_rules import Office
from pbj_rules.documents.fields.declared import BIDDERS

TAX_BASIS = re.compile(r"(termasuk|sebelum|tanpa) .*(PPN|pajak)")
NOT_PRICES = {
    "a tax": ["*.ppn", "*.ppn_faktur", "*.pph", "*.ppnbm", "*.pajak_daerah", "*.pajak"],
    "a bond": ["*.jaminan_nilai", "*jaminan.nilai", "*.jaminan_tersisa", "*.nilai_dikembalikan"],
    "a cashed bond": ["*.pencairan", "*.nilai_pencairan"],
    "a deduction": ["*retensi*", "*.potongan_uang_muka", "*.denda", "perhitungan-denda.jumlah"],
    "a transfer": ["*.diterima", "*disetor", "*.uang_muka_dilunasi", "*.lebih_bayar", "pembayaran-swakelola.jumlah"],
    "a budget": ["*.pagu", "cek-anggaran.anggaran", "ba-uang-muka.*.jumlah"],
}


def list_amounts(entries, prefix):
    for entry in entries:
        place = f"{prefix}.{entry.name}"
        if entry.kind == "rupiah":
            yield place, entry.title
        yield from list_amounts(entry.columns, place)


def test_every_price_names_its_tax_basis():
    fields = Office.open().templates.fields
    labels = dict((*list_amounts(fields.package, "paket"), *list_amounts(BIDDERS, "penyedia")))
    for name, paper in (*fields.papers.items(), *fields.shared.items()):
        labels.update(list_amounts(paper.entries, name))
    unsaid = {place for place, label in labels.items() if not TAX_BASIS.search(label)}
    for patterns in NOT_PRICES.values():
        for pattern in patterns:
            exempt = {place for place in unsaid if fnmatchcase(place, pattern)}
            assert exempt, pattern
            unsaid -= exempt
    assert unsaid == set()
    assert "sebelum PPN" in labels["hps.rincian.harga_satuan"]
    assert "termasuk PPN" in labels["kontrak.barang.harga_satuan"]
