# Isian naskah perhitungan-denda: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini.

pelengkap:
  judul: Perhitungan dan surat pengenaan denda keterlambatan
  kapan: "bila serah terima diajukan pada pelaksanaan-kontrak/11 sesudah kontrak berakhir"
  dasar: Pasal 79 ayat (4) dan ayat (5) Peraturan Presiden Nomor 16 Tahun 2018
kop: perangkat-daerah
tahap: kontrak
isian:
  diserahkan: {judul: tanggal serah terima diajukan, tipe: tanggal}
  hari: {judul: hari terlambat, tipe: jumlah}
  nilai_bagian: {judul: nilai bagian kontrak yang terlambat sebelum PPN, tipe: rupiah, wajib: false}
  jumlah: {judul: jumlah denda, tipe: rupiah}
turunan:
  diserahkan: {ambil: {dari: sebelumnya.ba_pemeriksaan_hasil, kolom: permohonan_tanggal}}
  harus_selesai: {pakai: {yang_ada: [sebelumnya.adendum_kontrak.tanpa_denda_sampai, kontrak.selesai]}}
  hari: {hari: {dari: harus_selesai, sampai: diserahkan}}
  nilai_kontrak: {pakai: {yang_ada: [kontrak.nilai]}}
  nilai_sebelum_ppn: {hitung: {tambah: [nilai_kontrak], kali: [kontrak.nilai_sebelum_ppn], bagi: [kontrak.nilai]}}
  atas_bagian: # dasarnya ditetapkan kontrak: Lampiran II 6.21 Peraturan LKPP 3/2026
    tabel: {baris: [{bila: {nilai_bagian: {ada: ya}, kontrak.denda_atas_bagian: 1}, maka: 1}, {maka: 0}]}
  dasar_denda: {tabel: {baris: [{bila: {atas_bagian: 1}, maka: "{nilai_bagian}"}, {maka: "{nilai_sebelum_ppn}"}]}}
  jumlah: {hitung: {tambah: [dasar_denda], kali: [hari], bagi: [1000]}}
