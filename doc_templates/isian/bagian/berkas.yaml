# Naskah-naskah terdahulu dengan `nama` yang pantas dicetak; judulnya dalam aturan adalah label katalog.

turunan:
  hasil_prakualifikasi: {saring: {dari: berkas_terdahulu, kolom: naskah, sama: [pengumuman-kualifikasi]}}
  banyak_prakualifikasi: {banyak: {dari: hasil_prakualifikasi}}
  bentuk_pengumuman: {menurut: {nilai: banyak_prakualifikasi, isi: {"0": Pengumuman}, lain: Undangan}}
  nama_pengumuman:
    tabel:
      baris:
        - {bila: {jenis_paket: {ada: ya, sama: [konsultansi]}}, maka: "{bentuk_pengumuman} Seleksi"}
        - maka: "{bentuk_pengumuman} Tender"
  berkas_bernama:
    judul: naskah terdahulu
    setiap:
      dari: berkas_terdahulu
      turunan:
        nama_baku:
          menurut:
            nilai: naskah
            isi:
              surat-tugas-jf: Surat Tugas Asistensi
              laporan-reviu-spek-rab: Laporan Hasil Reviu Spesifikasi Teknis dan RAB
              surat-tugas-pendampingan: Surat Tugas Pendampingan
              hps: Harga Perkiraan Sendiri
              dok-persiapan-pengadaan: Lembar Penetapan Dokumen Persiapan Pengadaan
              permohonan-pemilihan: Surat Permohonan Pemilihan Penyedia
              sk-pokja: Keputusan Penetapan Kelompok Kerja Pemilihan
              ba-reviu-dpp: Berita Acara Reviu Dokumen Persiapan Pengadaan
              penetapan-metode: Berita Acara Penetapan Metode Pemilihan
              jadwal-pemilihan: Jadwal Pemilihan
              pengumuman-prakualifikasi: Pengumuman Prakualifikasi
              ba-evaluasi-kualifikasi: Berita Acara Evaluasi Dokumen Kualifikasi
              ba-pembuktian: Berita Acara Hasil Pembuktian Kualifikasi
              ba-penetapan-kualifikasi: Berita Acara Penetapan Hasil Kualifikasi
              laporan-prakualifikasi-gagal: Laporan Kegagalan Prakualifikasi
              pengumuman-kualifikasi: Pengumuman Hasil Kualifikasi
              undangan-tender-cepat: Undangan Tender Cepat
              bapp: Berita Acara Pemberian Penjelasan
              usulan-perubahan: Rincian Perubahan Dokumen Pemilihan
              adendum: Berita Acara Hasil Adendum Dokumen Pemilihan
              ba-evaluasi: Berita Acara Hasil Evaluasi Penawaran
              ba-klarifikasi-negosiasi: Berita Acara Klarifikasi dan Negosiasi
              bahp: Berita Acara Hasil Pemilihan
              ba-penetapan-pemenang: Berita Acara Penetapan Pemenang
              pengumuman-pemenang: Pengumuman Pemenang
              laporan-hasil-pemilihan: Laporan Hasil Pemilihan Penyedia
              tembusan-hasil: Surat Penyampaian Hasil Pemilihan
              keputusan-reviu-hasil: Surat Hasil Reviu atas Pemilihan
              ba-pembahasan-perselisihan: Berita Acara Pembahasan Perselisihan
              keputusan-pa: Keputusan atas Perselisihan
        nama:
          judul: nama naskah
          tabel:
            baris:
              - {bila: {naskah: pengumuman-tender}, maka: "{nama_pengumuman}"}
              - {bila: {nama_baku: {ada: ya}}, maka: "{nama_baku}"}
              - maka: "{dokumen}"
