dua-rendah:
  status: selesai
  keputusan: {harga-rendah: diklarifikasi}
  fakta: {jumlah_rendah: 2}
  hasil: {ambang: 704000000}
  dokumen: {surat-harga-rendah: 1}

tepat-di-batas:
  status: selesai
  keputusan: {harga-rendah: wajar}
  dokumen: {surat-harga-rendah: 0}

belum-lengkap:
  status: menunggu
  menunggu: jumlah_rendah
