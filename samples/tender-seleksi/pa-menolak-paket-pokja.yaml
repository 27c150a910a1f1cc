# Di bawah ambang, pemenang ditetapkan Pokja: penolakan PA/KPA tidak menggagalkan tender.
kasus: pa-menolak-paket-pokja
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket: {jenis: konstruksi, pagu: 2000000000}
fakta: {perubahan_dokumen: [], jumlah_penawaran: 3, jawaban_pa: menolak, ada_sanggah: tidak}
