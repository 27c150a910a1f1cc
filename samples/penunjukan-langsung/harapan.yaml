# Yang diharapkan dari kasus di folder ini, dibandingkan oleh `pbj test`. Cara menulisnya: docs/hukum/uji-aturan.md

penunjukan-lengkap-hak-paten:
  status: selesai
  keputusan: {penunjukan-kriteria: terpenuhi, pelaksana-pemilihan: pokja}
  dokumen: {sk-pokja: 1, kontrak: 1, ba-pembayaran: 1}

penunjukan-wajib-katalog:
  status: kembali
  keputusan: {penunjukan-katalog: wajib}

penunjukan-tanpa-calon-lain:
  status: gagal
  keputusan:
    penunjukan-hasil: [tidak-menawar, tidak-memenuhi-syarat, tidak-sepakat]
    penunjukan-calon-lain: [ada, ada, tidak-ada]

penunjukan-satu-pelaku-usaha:
  status: menunggu
  menunggu: dokumen_lengkap
  keputusan: {penunjukan-kriteria: terpenuhi}

penunjukan-program-prioritas:
  status: menunggu
  menunggu: dokumen_lengkap
  keputusan: {penunjukan-kriteria: terpenuhi}

penunjukan-kegiatan-mendadak:
  status: menunggu
  menunggu: dokumen_lengkap
  keputusan: {penunjukan-kriteria: terpenuhi}

penunjukan-rahasia:
  status: menunggu
  menunggu: dokumen_lengkap
  keputusan: {penunjukan-kriteria: terpenuhi}

penunjukan-kesatuan-konstruksi:
  status: menunggu
  menunggu: dokumen_lengkap
  keputusan: {penunjukan-kriteria: terpenuhi}

penunjukan-benih-pupuk:
  status: menunggu
  menunggu: dokumen_lengkap
  keputusan: {penunjukan-kriteria: terpenuhi}

penunjukan-prasarana-perumahan:
  status: menunggu
  menunggu: dokumen_lengkap
  keputusan: {penunjukan-kriteria: terpenuhi}

penunjukan-pemilihan-ulang-gagal:
  status: menunggu
  menunggu: hasil_disetujui
  keputusan: {penunjukan-persetujuan: disetujui, penunjukan-penetap: pa}

penunjukan-permintaan-berulang:
  status: menunggu
  menunggu: hasil_disetujui
  keputusan: {penunjukan-berulang: boleh}

penunjukan-satu-pelaku-usaha-konsultansi:
  status: menunggu
  menunggu: hasil_disetujui
  keputusan: {penunjukan-penetap: pa}

penunjukan-program-prioritas-konsultansi:
  status: menunggu
  menunggu: dokumen_lengkap
  keputusan: {penunjukan-kriteria: terpenuhi}

penunjukan-hak-cipta-konsultansi:
  status: menunggu
  menunggu: hasil_disetujui
  keputusan: {penunjukan-penetap: pelaksana}

penunjukan-konsultan-hukum-konsultansi:
  status: menunggu
  menunggu: dokumen_lengkap
  keputusan: {penunjukan-kriteria: terpenuhi}

penunjukan-kesatuan-konstruksi-konsultansi:
  status: menunggu
  menunggu: dokumen_lengkap
  keputusan: {penunjukan-kriteria: terpenuhi}

penunjukan-permintaan-berulang-konsultansi:
  status: kembali
  keputusan: {penunjukan-berulang: tidak-boleh}

penunjukan-pemilihan-ulang-gagal-konsultansi:
  status: kembali
  keputusan: {penunjukan-persetujuan: tidak-disetujui}

penunjukan-pemutusan-kontrak-konsultansi:
  status: menunggu
  menunggu: dokumen_lengkap
  keputusan: {penunjukan-kriteria: terpenuhi}

penunjukan-rahasia-konsultansi:
  status: menunggu
  menunggu: dokumen_lengkap
  keputusan: {penunjukan-kriteria: terpenuhi}

penunjukan-dewan-sengketa-konsultansi:
  status: menunggu
  menunggu: dokumen_lengkap
  keputusan: {penunjukan-kriteria: terpenuhi}

penunjukan-berulang-kinerja-kurang:
  status: kembali
  keputusan: {penunjukan-berulang: tidak-boleh}

penunjukan-satu-lulus-prakualifikasi:
  status: menunggu
  menunggu: dokumen_lengkap
  keputusan: {penunjukan-kriteria: terpenuhi}

penunjukan-bukan-kriteria-barang:
  status: kembali
  keputusan: {penunjukan-kriteria: tidak-terpenuhi}

penunjukan-bukan-kriteria-konsultansi:
  status: kembali
  keputusan: {penunjukan-kriteria: tidak-terpenuhi}

penunjukan-dengan-prakualifikasi:
  status: menunggu
  menunggu: hasil_disetujui
  keputusan: {penunjukan-berulang: boleh, penunjukan-kualifikasi: prakualifikasi}
