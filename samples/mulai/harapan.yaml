# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/mengubah-aturan.md

kuorum-terpenuhi:
  status: selesai
  jalur: 1-4 7-8 10-13 15-16
  keputusan:
    adendum: tanpa-perubahan
    kuorum-penawaran: terpenuhi
    penetap-pemenang: pokja
    sanggah: tidak-ada

kuorum-gagal:
  status: gagal
  jalur: 1-4 7-9 16
  keputusan:
    adendum: tanpa-perubahan
    kuorum-penawaran: kurang
    kuorum-penawaran-perpanjangan: gagal

pemenang-oleh-pokja:
  status: selesai
  jalur: 1-4 7-8 10-13 15-16
  keputusan:
    adendum: tanpa-perubahan
    kuorum-penawaran: terpenuhi
    penetap-pemenang: pokja
    sanggah: tidak-ada

pemenang-oleh-pa:
  status: selesai
  jalur: 1-4 7-8 10-13 15-16
  keputusan:
    adendum: tanpa-perubahan
    kuorum-penawaran: terpenuhi
    penetap-pemenang: pa-kpa
    sanggah: tidak-ada

daftar-hitam-bersih:
  status: selesai
  jalur: 1-8 10-11 12b 14-16
  keputusan:
    daftar-hitam: tidak-masuk
    verifikasi-berkas: sesuai
    pendaftaran-lpse-lain: belum

daftar-hitam-ditolak:
  status: ditolak
  jalur: 1-9 16
  keputusan:
    daftar-hitam: masuk

audit-30-hari:
  status: selesai
  jalur: 1-3 3b 4 7-9
  keputusan:
    kelengkapan-berkas-auditor: lengkap
    masa-audit: default-30-hari
    aktivasi-akun: diaktifkan
  hasil:
    masa_audit_selesai: 2020-10-14

audit-sesuai-surat-tugas:
  status: selesai
  jalur: 1-3 3b 4 7-9
  keputusan:
    kelengkapan-berkas-auditor: lengkap
    masa-audit: sesuai-surat-tugas
    aktivasi-akun: diaktifkan
  hasil:
    masa_audit_selesai: 2020-11-13
