# Laporan berkala yang diisi dari paket yang tersimpan.
sop: laporan-pemilihan
judul: Laporan pelaksanaan pemilihan
naskah: laporan-pelaksanaan-pemilihan
pengantar: surat-permintaan-data # menyebut periode yang sama
# Paket dilaporkan bila dimulai dalam periode itu, atau bila salah satu naskah ini terbit dengan tanggal di dalamnya.
pemilihan:
  - pengumuman-prakualifikasi
  - pengumuman-kualifikasi
  - pengumuman-tender
  - undangan-langsung
  - undangan-tender-cepat
  - bapp
  - ba-pembukaan-penawaran
  - ba-evaluasi
  - bahp
  - ba-hasil-langsung
  - ba-tender-gagal
  - laporan-prakualifikasi-gagal
# Penyedia dan harganya dilaporkan sejak naskah pertama dari daftar ini.
hasil: [pengumuman-pemenang, pengumuman-penunjukan, sppbj, spk, kontrak, nota-pesanan, kuitansi]
# Belanja tanpa penawaran: jumlah semua naskah terbit dari jenis pertama yang ada, sehingga yang dibayar sama dengan Rekap.
nilai_tanpa_penawaran: {kuitansi: jumlah_pembayaran, nota-pesanan: nilai}
# Paket yang tidak menyebut metodenya menjalani SOP tender/seleksi.
metode_bawaan: {barang: tender, konstruksi: tender, jasa-lainnya: tender, konsultansi: seleksi}
