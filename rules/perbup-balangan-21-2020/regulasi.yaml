# Perbup Balangan 21/2020: identitas peraturan. Setiap tabel SOP adalah satu berkas di sini, bernomor menurut urutan
# Pasal 4 ayat (1) huruf a sampai dengan huruf m; naskahnya dalam naskah.txt.

skema: pbj-aturan/2
id: perbup-balangan-21-2020
judul: >-
  Peraturan Bupati Balangan Nomor 21 Tahun 2020 tentang Standar Operasional Prosedur pada Bagian Pengadaan
  Barang dan Jasa Sekretariat Daerah
berlaku_sejak: "2020-03-18"
berlaku_menurut: Pasal 5 dan tanggal pengundangannya
sisipan_di_setiap_jalan: ya
