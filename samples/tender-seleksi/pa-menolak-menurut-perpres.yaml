# Perpres 16/2018 tidak mengubah tafsir atas Perbup: tender yang pemenangnya ditolak PA gagal.
kasus: pa-menolak-menurut-perpres
sop: tender-seleksi
tanggal: 2020-04-01
regulasi: perpres-16-2018
paket: {jenis: konstruksi, pagu: 120000000000}
fakta: {perubahan_dokumen: [], jumlah_penawaran: 3, sebab_gagal: tidak-ada, jawaban_pa: menolak}
