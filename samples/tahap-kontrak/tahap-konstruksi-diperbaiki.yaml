# Hasil yang semula ditolak akhirnya diterima; pekerjaannya diperbaiki sekali.
kasus: tahap-konstruksi-diperbaiki
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: penunjukan-langsung, jenis: konstruksi, pagu: 400000001}
fakta: {hasil_disetujui: tidak, hasil_akhirnya_diterima: ya, anggaran_tersedia: ya, hasil_sesuai: [tidak, ya]}
