# Butir yang ikut dicari dalam daftar paket. Rincian HPS tidak termasuk, karena rahasia.
dicari: [isian.nota-pesanan.rincian.uraian, isian.kontrak.barang.uraian, isian.penilaian-katalog.produk.nama]
