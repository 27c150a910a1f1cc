# Isian naskah usulan-daftar-hitam: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini, meskipun kosong (`{}`).
# Isinya mengikuti surat pemutusan kontrak dan surat peringatan, kecuali diketik.

pelengkap:
  judul: Usulan sanksi daftar hitam
  kapan: setelah kontrak diputus karena kesalahan penyedia
  dasar: Pasal 78 ayat (3) huruf a dan Pasal 79 ayat (3) Peraturan Presiden Nomor 16 Tahun 2018
kop: perangkat-daerah
tahap: kontrak
isian:
  nomor_pemutusan: {judul: nomor surat pemutusan kontrak, tipe: teks}
  tanggal_pemutusan: {judul: tanggal surat pemutusan kontrak, tipe: tanggal}
  perbuatan: {judul: perbuatan penyedia, tipe: paragraf}
  masa_sanksi: {judul: masa sanksi yang diusulkan, tipe: teks, wajib: false}
  bukti:
    judul: bukti yang dilampirkan
    tipe: daftar
    kolom:
      dokumen: {judul: dokumen bukti, tipe: teks}
turunan:
  pemutusan: {judul: surat pemutusan kontrak, saring: {dari: sebelumnya.pemutusan_kontrak, kolom: tahap, sama: [pemutusan]}}
  nomor_pemutusan: {ambil: {dari: pemutusan, kolom: nomor}}
  tanggal_pemutusan: {ambil: {dari: pemutusan, kolom: tanggal}}
  kode_sebab: {judul: sebab pemutusan, pakai: {yang_ada: [pemutusan.sebab]}}
  sebab_pemutusan: {sertakan: sebab-pemutusan}
  perbuatan: {kalimat: {bunyi: "{bunyi_sebab}. {pemutusan.uraian}"}}
  # Pasal 78 ayat (5) huruf d. Perpres 46/2025 menghapus ayat itu dan menyerahkan lamanya kepada peraturan LKPP; kecurangan dalam
  # pemilihan diancam lebih lama (huruf a). Dalam kedua hal itu masanya tidak diusulkan di sini.
  tahun_sanksi:
    judul: masa sanksi menurut Perpres dalam tahun
    tabel:
      baris:
        - {bila: {tanggal_pemutusan: {ada: ya, sejak: 2025-04-30}}, maka: 0}
        - {bila: {pemutusan.sebab: {ada: ya, sama: [KKN, pinjam bendera, daftar hitam]}}, maka: 0}
        - {bila: {tanggal_pemutusan: {ada: ya}, pemutusan.sebab: {ada: ya}}, maka: 1}
  masa_sanksi: {menurut: {nilai: tahun_sanksi, isi: {"1": 1 (satu) tahun}}}
  peringatan:
    judul: surat peringatan
    setiap:
      dari: sebelumnya.surat_peringatan
      turunan:
        dokumen: {kalimat: {bunyi: "surat peringatan ke-{ke} Nomor {nomor} tanggal {tanggal}"}}
  bukti:
    baris:
      isi:
        - {dokumen: "kontrak beserta perubahannya"}
        - peringatan
        - {dokumen: "surat pemutusan kontrak Nomor {nomor_pemutusan} tanggal {tanggal_pemutusan}"}
  sebutan_perpres: {sertakan: perpres}
