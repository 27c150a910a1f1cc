# Meskipun dimulai dari kontrak, metodenya diperiksa lebih dulu: Rp900 juta terlalu besar untuk pengadaan langsung.
kasus: kontrak-di-atas-batas-metode
sop: kontrak-nasional
regulasi: berlaku
tanggal: 2025-06-02
paket: {metode: pengadaan-langsung, jenis: barang, pagu: 900000000}
