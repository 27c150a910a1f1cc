# Suku cadang dengan satu penawaran; waktunya tidak diperpanjang.
kasus: tender-cepat-tanpa-perpanjangan
sop: tender-cepat
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: tender-cepat, nama: Paket Contoh, jenis: barang, pagu: 900000000}
fakta:
  katalog_elektronik: tidak-tersedia
  pelaku_usaha_terkualifikasi: ya
  spesifikasi_rinci: tidak
  spek_rab_disetujui: ya
  perlu_pendampingan: tidak
  merek_boleh_disebut: ya
  jumlah_penawaran: 1
  penawaran_diperpanjang: tidak
