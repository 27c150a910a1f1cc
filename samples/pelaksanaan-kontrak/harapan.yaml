# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

barang-dikirim-dengan-spp:
  status: selesai
  jalur: 1-3 6-7 9-16 19-20
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tersedia
    surat-perintah: spp
    pemeriksaan-hasil: sesuai
    pemeriksaan-administratif: sesuai
  dokumen:
    spp: 1
    spmk: 0

konstruksi-dimulai-dengan-spmk:
  status: selesai
  jalur: 1-3 6-7 9-16 19-20
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tersedia
    surat-perintah: spmk
    pemeriksaan-hasil: sesuai
    pemeriksaan-administratif: sesuai
  dokumen:
    spmk: 1
    spp: 0

konsultansi-dimulai-dengan-spmk:
  status: selesai
  jalur: 1-3 6-7 9-16 19-20
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tersedia
    surat-perintah: spmk
    pemeriksaan-hasil: sesuai
    pemeriksaan-administratif: sesuai

kontrak-sampai-pembayaran:
  status: selesai
  jalur: 1-3 6-7 9-16 19-20
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tersedia
    surat-perintah: spmk
    pemeriksaan-hasil: sesuai
    pemeriksaan-administratif: sesuai

surat-perintah-kerja:
  peringatan: pengadaan-langsung
  status: selesai
  jalur: tahap-kontrak/1-2 penentuan-metode/1-8 tahap-kontrak/3 kontrak-nasional/1-2 4-12 13-15 tahap-kontrak/4
  keputusan:
    kesesuaian-metode: sesuai
    pelaksana-pemilihan: pejabat-pengadaan
    bentuk-kontrak: spk
    kewajiban-hps: wajib
    kewajiban-jaminan-penawaran: tidak-wajib
    kewajiban-jaminan-pelaksanaan: tidak-wajib
    kontrak-reviu: disetujui
    kontrak-anggaran: tersedia
    kontrak-bentuk: spk
    kontrak-perintah: spp
    kontrak-pemeriksaan: sesuai
    kontrak-serah-terima: sekaligus
    kontrak-administrasi: sesuai

jasa-lainnya-dimulai-dengan-spmk:
  status: selesai
  jalur: 1-3 6-7 9-16 19-20
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tersedia
    surat-perintah: spmk
    pemeriksaan-hasil: sesuai
    pemeriksaan-administratif: sesuai

perselisihan-berakhir-sepakat:
  status: selesai
  jalur: 1-4 6-7 9-16 19-20
  keputusan:
    reviu-hasil-pemilihan: ditolak
    pembahasan-perselisihan: sepakat
    ketersediaan-anggaran: tersedia
    surat-perintah: spp
    pemeriksaan-hasil: sesuai
    pemeriksaan-administratif: sesuai

perselisihan-diputus-pa-menerima:
  status: selesai
  jalur: 1-7 9-16 19-20
  keputusan:
    reviu-hasil-pemilihan: ditolak
    pembahasan-perselisihan: tidak-sepakat
    keputusan-pa: menerima
    ketersediaan-anggaran: tersedia
    surat-perintah: spmk
    pemeriksaan-hasil: sesuai
    pemeriksaan-administratif: sesuai

kembali-untuk-evaluasi-ulang:
  status: kembali
  jalur: 1-5 20
  keputusan:
    reviu-hasil-pemilihan: ditolak
    pembahasan-perselisihan: tidak-sepakat
    keputusan-pa: evaluasi-ulang

kembali-untuk-penawaran-ulang:
  status: kembali
  jalur: 1-5 20
  keputusan:
    reviu-hasil-pemilihan: ditolak
    pembahasan-perselisihan: tidak-sepakat
    keputusan-pa: penawaran-ulang

kembali-untuk-tender-ulang:
  status: kembali
  jalur: 1-5 20
  keputusan:
    reviu-hasil-pemilihan: ditolak
    pembahasan-perselisihan: tidak-sepakat
    keputusan-pa: tender-ulang

anggaran-tidak-tersedia-dibatalkan:
  status: dibatalkan
  jalur: 1-3 6-8 20
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tidak-tersedia
  dokumen:
    sppbj: 1
    kontrak: 0

barang-tidak-sesuai-diganti-penyedia:
  status: selesai
  jalur: 1-3 6-7 9-12 11-16 19-20
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tersedia
    surat-perintah: spp
    pemeriksaan-hasil: [tidak-sesuai, sesuai]
    pemeriksaan-administratif: sesuai
  dokumen:
    ba-pemeriksaan-hasil: 2

administrasi-diperbaiki-dua-kali:
  status: selesai
  jalur: 1-3 6-7 9-18 16-18 16 19-20
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tersedia
    surat-perintah: spmk
    pemeriksaan-hasil: sesuai
    pemeriksaan-administratif: [tidak-sesuai, tidak-sesuai, sesuai]

administrasi-pemeriksaan-ulang-ditunggu:
  status: menunggu
  menunggu: administrasi_sesuai
  jalur: 1-3 6-7 9-18 16
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tersedia
    surat-perintah: spp
    pemeriksaan-hasil: sesuai
    pemeriksaan-administratif: tidak-sesuai
  dasar:
    pemeriksaan-administratif: tafsir AN-39

pekerjaan-diperbaiki-pemeriksaan-ulang-ditunggu:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-3 6-7 9-12 11-12
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tersedia
    surat-perintah: spmk
    pemeriksaan-hasil: tidak-sesuai

reviu-hasil-belum-dijawab:
  status: menunggu
  menunggu: hasil_disetujui
  jalur: 1-3

pembahasan-perselisihan-ditunggu:
  status: menunggu
  menunggu: sepakat
  jalur: 1-4
  keputusan:
    reviu-hasil-pemilihan: ditolak

keputusan-pa-ditunggu:
  status: menunggu
  menunggu: keputusan_pa
  jalur: 1-5
  keputusan:
    reviu-hasil-pemilihan: ditolak
    pembahasan-perselisihan: tidak-sepakat

pengecekan-dpa-ditunggu:
  status: menunggu
  menunggu: anggaran_tersedia
  jalur: 1-3 6-7
  keputusan:
    reviu-hasil-pemilihan: disetujui

jenis-paket-belum-diisi:
  status: menunggu
  menunggu: paket.jenis
  jalur: 1-3 6-7 9-10
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tersedia

# Menurut hukum nasional

tanpa-pemeriksaan-administratif:
  status: selesai
  jalur: 1-3 6-7 9-14 20
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tersedia
    surat-perintah: spp
    pemeriksaan-hasil: sesuai
  dokumen:
    penyerahan-ke-pa: 1
    ba-periksa-administratif: 0

# Menurut pedoman, Peraturan LKPP 3/2026

pa-merangkap-ppk-minta-penawaran-ulang:
  status: kembali
  jalur: 1-3 3a 5 20
  keputusan:
    reviu-hasil-pemilihan: ditolak
    pa-merangkap-ppk: pa-kpa
    keputusan-pa: penawaran-ulang

pedoman-perselisihan-diputus-menerima:
  status: dibatalkan
  jalur: 1-3 3a 4-8 20
  keputusan:
    reviu-hasil-pemilihan: ditolak
    pa-merangkap-ppk: ppk
    pembahasan-perselisihan: tidak-sepakat
    keputusan-pa: menerima
    ketersediaan-anggaran: tidak-tersedia

pedoman-perselisihan-ditender-ulang:
  status: kembali
  jalur: 1-3 3a 4-5 20
  keputusan:
    reviu-hasil-pemilihan: ditolak
    pa-merangkap-ppk: ppk
    pembahasan-perselisihan: tidak-sepakat
    keputusan-pa: tender-ulang

penawaran-ulang-hanya-dengan-dasar:
  status: kembali
  jalur: 1-3 3a 4-5 5a 5 5a 20
  keputusan:
    reviu-hasil-pemilihan: ditolak
    pa-merangkap-ppk: ppk
    pembahasan-perselisihan: tidak-sepakat
    keputusan-pa: [penawaran-ulang, penawaran-ulang]
    dasar-penawaran-ulang: [tidak-ada, ada]

tanpa-dasar-penawaran-ulang-dievaluasi:
  status: kembali
  jalur: 1-3 3a 4-5 5a 5 20
  keputusan:
    reviu-hasil-pemilihan: ditolak
    pa-merangkap-ppk: ppk
    pembahasan-perselisihan: tidak-sepakat
    keputusan-pa: [penawaran-ulang, evaluasi-ulang]
    dasar-penawaran-ulang: tidak-ada

kontrak-diputus:
  status: menunggu
  menunggu: hasil_sesuai
  jalur: 1-3 6-7 9-12
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tersedia
    surat-perintah: spmk

naskah-anggaran-dan-perbaikan-administrasi:
  status: menunggu
  menunggu: administrasi_sesuai
  jalur: 1-3 6-7 9-18 16
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tersedia
    surat-perintah: spmk
    pemeriksaan-hasil: sesuai
    pemeriksaan-administratif: tidak-sesuai

naskah-anggaran-tidak-tersedia:
  status: dibatalkan
  jalur: 1-3 6-8 20
  keputusan:
    reviu-hasil-pemilihan: disetujui
    ketersediaan-anggaran: tidak-tersedia
