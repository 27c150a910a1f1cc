# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/uji-aturan.md

spk-lengkap-barang:
  status: selesai
  keputusan: {spk-hasil: disepakati}
  dokumen: {spk: 1, ba-pembuktian: 0, ba-pembayaran: 1}

spk-lengkap-konstruksi-diulang:
  status: selesai
  keputusan: {spk-hasil: [tidak-sepakat, disepakati]}
  dokumen: {undangan-langsung: 2, ba-hasil-langsung: 2, ba-pembuktian: 1, spk: 1}

spk-lengkap-konsultansi:
  status: selesai
  keputusan: {spk-hasil: disepakati}
  dokumen: {spk: 1, spmk: 1}

spk-wajib-katalog:
  status: kembali
  keputusan: {spk-katalog: wajib}

spk-tiga-kali-gagal:
  status: menunggu
  menunggu: hasil_penawaran
  keputusan:
    spk-katalog: dikecualikan
    spk-reviu: [tidak-lengkap, lengkap]
    spk-hasil: [tidak-menawar, tidak-memenuhi-syarat, tidak-sepakat]

spk-konstruksi-2022:
  status: menunggu
  menunggu: hasil_disetujui
  keputusan: {spk-pembuktian: perlu}
