# Sebab gagalnya tender menurut hukum nasional, sebagai lanjutan kata "karena". Naskah yang menyertakannya memberi `kode_sebab`.

turunan:
  sebab_diputus:
    judul: sebab kegagalan
    menurut:
      nilai: kode_sebab
      isi:
        tanpa-cadangan: pemenang tidak lagi menjadi calon Penyedia dan tidak ada pemenang cadangan yang tersisa
        kesalahan-evaluasi: terdapat kesalahan dalam proses evaluasi
        tidak-ada-yang-lulus: tidak ada peserta yang lulus evaluasi penawaran
        tidak-lulus-verifikasi: tidak ada peserta yang lulus verifikasi
        tidak-ada-yang-hadir: calon pemenang dan cadangannya tidak menghadiri verifikasi
        kesalahan-dokumen-pemilihan: ditemukan kesalahan dalam dokumen pemilihan
        kkn-peserta: seluruh peserta terindikasi korupsi, kolusi, dan/atau nepotisme
        persaingan-tidak-sehat: seluruh peserta terindikasi melakukan persaingan usaha tidak sehat
        penawaran-di-atas-hps: seluruh penawaran harga di atas Harga Perkiraan Sendiri
        penawaran-tidak-dapat-diunduh: seluruh dokumen penawaran tidak dapat diunduh
        prosedur-tidak-dijalankan: Kelompok Kerja Pemilihan tidak menjalankan prosedur menurut dokumen pemilihan
        anggaran-tidak-tersedia: anggarannya tidak tersedia dalam dokumen anggaran yang disahkan
        kkn-pokja-ppk: Kelompok Kerja Pemilihan atau Pejabat Pembuat Komitmen terindikasi korupsi, kolusi, dan/atau nepotisme
        pemenang-ditolak-pa: Pengguna Anggaran menolak menetapkan pemenang yang diusulkan
        pemenang-ditolak-pa-kpa: Pengguna Anggaran/Kuasa Pengguna Anggaran menolak menetapkan pemenang yang diusulkan
        hasil-ditolak-pa: hasil pemilihan ditolak dan tender/seleksi ulang diperintahkan
        negosiasi-gagal: negosiasi biaya tidak mencapai kesepakatan
        sanggah-diterima: sanggah dinyatakan benar dan diterima
        banding-diterima: sanggah banding dinyatakan benar dan diterima
        banding-tidak-dijawab: sanggah banding tidak dijawab sampai dengan batas waktunya sehingga dianggap diterima
