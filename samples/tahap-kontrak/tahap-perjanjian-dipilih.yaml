# PPK memilih surat perjanjian; PjPHP meminta administrasinya diperbaiki.
kasus: tahap-perjanjian-dipilih
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2020-07-01
paket: {metode: pengadaan-langsung, jenis: barang, pagu: 150000000, bentuk_kontrak: surat-perjanjian}
fakta: {hasil_disetujui: ya, anggaran_tersedia: ya, hasil_sesuai: ya, administrasi_sesuai: [tidak, ya]}
