"""A small case for the tests of commands."""

KUORUM_KURANG = """\
kasus: kuorum-kurang
sop: prakualifikasi
tanggal: 2020-04-01
paket: {nama: Perencanaan Gedung Contoh, jenis: konsultansi, pagu: 12000000000}
fakta: {jumlah_peserta: 2, jumlah_peserta_perpanjangan: 3, jumlah_lulus: 3}
"""
# The papers of this case, in their order.
QUALIFICATION = (
    "pengumuman-prakualifikasi",
    "ba-evaluasi-kualifikasi",
    "ba-pembuktian",
    "ba-penetapan-kualifikasi",
    "pengumuman-kualifikasi",
)
