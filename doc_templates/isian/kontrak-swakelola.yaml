# Isian naskah kontrak-swakelola: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
keputusan: [swakelola-tipe]
mungkin: [swakelola-kesepakatan, swakelola-bahan]
premis: {swakelola-kesepakatan: [disepakati, tanpa-kesepakatan]}
isian:
  kesepakatan: {judul: nomor dan tanggal kesepakatan kerja sama, tipe: teks}
  kesepakatan_tanggal: {judul: tanggal kesepakatan kerja sama, tipe: tanggal, wajib: false}
  nilai: {judul: nilai kontrak swakelola (termasuk pajak), tipe: rupiah}
  mulai: {judul: tanggal mulai, tipe: tanggal}
  selesai: {judul: tanggal selesai, tipe: tanggal}
  termin: # tanpa ini dibayar sekaligus
    judul: tahapan pembayaran
    tipe: daftar
    wajib: false
    kolom:
      tahapan: {judul: syarat pembayaran, tipe: paragraf}
      persen: {judul: persen nilai kontrak, tipe: bilangan}
  persetujuan_tahun_jamak: {judul: "surat persetujuan tahun jamak, dengan nomor dan tanggalnya", tipe: teks, wajib: false}
  ketentuan_lain: {judul: ketentuan lain, tipe: paragraf, wajib: false}
  ketentuan_tambahan: # boleh ditulis sebagai daftar teks
    judul: ketentuan tambahan
    tipe: daftar
    wajib: false
    kolom:
      bunyi: {judul: bunyi ketentuan tambahan, tipe: paragraf}
turunan:
  keluaran: {judul: keluaran pekerjaan, pakai: {yang_ada: [sebelumnya.kak_swakelola.keluaran]}}
  nilai: {pakai: {yang_ada: [sebelumnya.kak_swakelola.jumlah_rab]}}
  mulai: {pakai: {yang_ada: [sebelumnya.kak_swakelola.mulai]}}
  selesai: {pakai: {yang_ada: [sebelumnya.kak_swakelola.selesai]}}
  termin: {setiap: {dari: termin, turunan: {jumlah: {judul: jumlah tahap, nilai: nilai kali persen dibagi 100, bulat_seperti: [nilai]}}}}
  tahun_selesai: {tahun: {dari: selesai}}
  tahun_kontrak: {sertakan: tahun-kontrak}
  penetapan_ppk: {sertakan: keputusan-ppk}
  dalam_peralihan: # batas masa peralihan tidak disebut bila pekerjaannya selesai lebih dahulu
    tabel: {baris: [{bila: {selesai: {ada: ya, sebelum: 2026-04-30}}, maka: 1}, {maka: 0}]}
