# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

masa-audit-menurut-surat-tugas:
  status: selesai
  jalur: 1-3 3b 4 7-9
  keputusan:
    kelengkapan-berkas-auditor: lengkap
    masa-audit: sesuai-surat-tugas
    aktivasi-akun: diaktifkan
  hasil:
    masa_audit_selesai: 2020-06-15

masa-audit-tepat-pada-hari-akun-dibuat:
  status: selesai
  jalur: 1-3 3b 4 7-9
  keputusan:
    kelengkapan-berkas-auditor: lengkap
    masa-audit: sesuai-surat-tugas
    aktivasi-akun: diaktifkan
  hasil:
    masa_audit_selesai: 2020-04-01

masa-audit-mendahului-tanggal-kasus:
  status: selesai
  jalur: 1-3 3b 4 7-9
  keputusan:
    kelengkapan-berkas-auditor: lengkap
    masa-audit: sesuai-surat-tugas
    aktivasi-akun: diaktifkan
  hasil:
    masa_audit_selesai: 2020-03-31
  peringatan: masa_audit_selesai

masa-audit-default-30-hari:
  status: selesai
  jalur: 1-3 3b 4 7-9
  keputusan:
    kelengkapan-berkas-auditor: lengkap
    masa-audit: default-30-hari
    aktivasi-akun: diaktifkan
  hasil:
    masa_audit_selesai: 2020-05-01
  dokumen:
    surat-info-akun: 1

masa-audit-default-melewati-tahun-baru:
  status: selesai
  jalur: 1-3 3b 4 7-9
  keputusan:
    kelengkapan-berkas-auditor: lengkap
    masa-audit: default-30-hari
    aktivasi-akun: diaktifkan
  hasil:
    masa_audit_selesai: 2021-01-14

masa-audit-default-melewati-29-februari:
  status: selesai
  jalur: 1-3 3b 4 7-9
  keputusan:
    kelengkapan-berkas-auditor: lengkap
    masa-audit: default-30-hari
    aktivasi-akun: diaktifkan
  hasil:
    masa_audit_selesai: 2024-03-11

akun-auditor-dengan-surat-lengkap:
  status: selesai
  jalur: 1-3 3b 4 7-9
  keputusan:
    kelengkapan-berkas-auditor: lengkap
    masa-audit: default-30-hari
    aktivasi-akun: diaktifkan
  hasil:
    masa_audit_selesai: 2020-10-14

setelan-lokal-masa-audit-60-hari:
  status: selesai
  jalur: 1-3 3b 4 7-9
  keputusan:
    kelengkapan-berkas-auditor: lengkap
    masa-audit: default-30-hari
    aktivasi-akun: diaktifkan
  dasar:
    masa-audit: setelan-lokal
  hasil:
    masa_audit_selesai: 2020-05-31

akun-menunggu-pelatihan:
  status: selesai
  jalur: 1-3 3b 4 7-9
  keputusan:
    kelengkapan-berkas-auditor: lengkap
    masa-audit: sesuai-surat-tugas
    aktivasi-akun: menunggu-pelatihan
  hasil:
    masa_audit_selesai: 2020-07-31

berkas-dilengkapi-lalu-diterima:
  status: selesai
  jalur: 1-3 3b 4-6 4 7-9
  keputusan:
    kelengkapan-berkas-auditor: [tidak-lengkap, lengkap]
    masa-audit: default-30-hari
    aktivasi-akun: menunggu-pelatihan
  hasil:
    masa_audit_selesai: 2020-06-19
  dokumen:
    checklist-berkas-auditor: 2

berkas-auditor-pemeriksaan-ulang-ditunggu:
  status: menunggu
  menunggu: berkas_lengkap
  jalur: 1-3 3b 4-6 4
  keputusan:
    kelengkapan-berkas-auditor: tidak-lengkap

keterangan-pelatihan-ditunggu:
  status: menunggu
  menunggu: sudah_pelatihan
  jalur: 1-3 3b 4 7
  keputusan:
    kelengkapan-berkas-auditor: lengkap
    masa-audit: sesuai-surat-tugas
  hasil:
    masa_audit_selesai: 2020-06-15
