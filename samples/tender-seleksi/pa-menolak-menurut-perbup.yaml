# Perbup tidak mengatur penolakan PA/KPA; ditafsirkan bahwa tender gagal.
kasus: pa-menolak-menurut-perbup
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket: {jenis: konstruksi, pagu: 120000000000}
fakta: {perubahan_dokumen: [], jumlah_penawaran: 3, jawaban_pa: menolak}
