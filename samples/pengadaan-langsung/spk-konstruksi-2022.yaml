# Konstruksi tepat pada batas sebelum Perpres 46/2025; kualifikasinya dibuktikan.
kasus: spk-konstruksi-2022
sop: pengadaan-langsung
regulasi: berlaku
tanggal: 2022-06-02
paket: {metode: pengadaan-langsung, jenis: konstruksi, pagu: 200000000}
fakta: {kebutuhan_strategis: tidak, dokumen_lengkap: ya, informasi_harga_tersedia: tidak, hasil_penawaran: disepakati}
