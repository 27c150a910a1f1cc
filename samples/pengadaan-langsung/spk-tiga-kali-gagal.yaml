# Dokumen diperbaiki sekali; tiga pelaku usaha gagal, dan yang keempat diundang.
kasus: spk-tiga-kali-gagal
sop: pengadaan-langsung
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: pengadaan-langsung, jenis: barang, pagu: 90000000}
fakta:
  katalog_elektronik: tersedia-tetapi-dikecualikan
  dokumen_lengkap: [tidak, ya]
  hasil_penawaran: [tidak-menawar, tidak-memenuhi-syarat, tidak-sepakat]
  informasi_harga_tersedia: tidak
