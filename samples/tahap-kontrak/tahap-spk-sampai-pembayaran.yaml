# Penyedia sudah terpilih dengan pengadaan langsung; paket berlanjut dengan SPK sampai dibayar.
kasus: tahap-spk-sampai-pembayaran
sop: tahap-kontrak
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: pengadaan-langsung, jenis: barang, pagu: 150000000}
fakta: {hasil_disetujui: true, anggaran_tersedia: true, hasil_sesuai: true}
