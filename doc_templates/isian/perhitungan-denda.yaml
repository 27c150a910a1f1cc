# Isian naskah perhitungan-denda: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini.

pelengkap:
  judul: Perhitungan dan surat pengenaan denda keterlambatan
  kapan: "bila serah terima diajukan pada pelaksanaan-kontrak/11 sesudah kontrak berakhir, atau kontrak yang terlambat diputus"
  dasar: Pasal 79 ayat (4) dan ayat (5) Peraturan Presiden Nomor 16 Tahun 2018
kop: perangkat-daerah
tahap: kontrak
isian:
  diserahkan: {judul: tanggal serah terima diajukan atau akhir hitungan denda, tipe: tanggal}
  sudah_didenda: {judul: hari yang sudah didenda dengan surat terdahulu, tipe: jumlah}
  hari: {judul: hari terlambat, tipe: jumlah}
  nilai_bagian: {judul: nilai bagian kontrak yang terlambat sebelum PPN, tipe: rupiah, wajib: false}
  jumlah: {judul: jumlah denda, tipe: rupiah}
turunan:
  ketentuan: {sertakan: ketentuan-kontrak}
  keterlambatan: {sertakan: keterlambatan}
  diserahkan: {pakai: {yang_ada: [akhir_pekerjaan]}}
  akhir_hitungan:
    tabel:
      baris:
        - {bila: {diserahkan: {bukan: akhir_pekerjaan}}, maka: sementara}
        - {bila: {diputus: sebelum selesai}, maka: pemutusan}
        - {bila: {diajukan: {ada: ya}}, maka: serah terima}
        - {bila: {sebelumnya.bast.tanggal: {ada: ya}}, maka: serah terima}
        - maka: sementara
  hari_terlambat: {judul: hari terlambat seluruhnya, nilai: hari dari harus_selesai sampai diserahkan}
  denda_bawaan: {kalimat: {bunyi: "{menurut_aturan.denda_harian_permil}/1000 dari nilai kontrak"}} # lazim.yaml, bila tarifnya diubah
  bagian_didenda: # dasarnya ditetapkan kontrak: Lampiran II 6.21 Peraturan LKPP 3/2026
    tabel:
      baris:
        - {bila: {kontrak.denda_atas_bagian: 1}, maka: 1, menduga: {kontrak.denda_dari: nilai bagian yang terlambat}}
        - bila: {kontrak.denda: {selain: [1/1000 (satu per seribu) dari nilai kontrak], bukan: denda_bawaan}}
          maka: 0
          menduga: {kontrak.denda_dari: nilai seluruh kontrak}
        - maka: 0
  atas_bagian: {tabel: {baris: [{bila: {bagian_didenda: 1, nilai_bagian: {ada: ya}}, maka: 1}, {maka: 0}]}}
  sudah_didenda: {nilai: hari_didenda}
  hari: {nilai: terbesar (hari_terlambat dikurangi sudah_didenda) dan 0}
  nilai_kontrak: {pakai: {yang_ada: [kontrak.nilai]}}
  nilai_sebelum_ppn:
    nilai: nilai_kontrak kali kontrak.nilai_sebelum_ppn dibagi kontrak.nilai
    bulat_seperti: [nilai_kontrak, kontrak.nilai]
    bila_pembagi_nol: 0
  dasar_denda: {tabel: {baris: [{bila: {atas_bagian: 1}, maka: "{nilai_bagian}"}, {maka: "{nilai_sebelum_ppn}"}]}}
  jumlah: {nilai: dasar_denda kali hari kali menurut_aturan.denda_harian_permil dibagi 1000, bulat_seperti: [dasar_denda]}
