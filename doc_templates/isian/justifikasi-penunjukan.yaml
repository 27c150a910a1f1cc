# Isian naskah justifikasi-penunjukan: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
keputusan: [penunjukan-kriteria]
mungkin: [kewajiban-hps, penunjukan-persetujuan, penunjukan-berulang]
fakta: [kriteria_penunjukan, permintaan_berulang_ke]
premis:
  penunjukan-kriteria: [terpenuhi, permintaan-berulang]
  penunjukan-persetujuan: [disetujui]
  penunjukan-berulang: [boleh]
isian:
  keadaan: {judul: uraian keadaan yang memenuhi kriteria, tipe: paragraf, dinilai: true}
  bukti: {judul: bukti pendukung, tipe: paragraf}
  kontrak_sebelumnya: {judul: nomor dan tanggal kontrak sebelumnya, tipe: teks}
  kontrak_sebelumnya_tanggal: {judul: tanggal kontrak sebelumnya, tipe: tanggal, wajib: false}
turunan:
  kriteria:
    menurut:
      nilai: fakta.kriteria_penunjukan
      isi:
        satu-pelaku-usaha: Hanya satu pelaku usaha yang mampu
        program-prioritas: Program prioritas atau bantuan berdasarkan arahan Presiden
        kegiatan-mendadak: Kegiatan mendadak yang dihadiri Presiden/Wakil Presiden
        rahasia: Barang/jasa yang bersifat rahasia
        kesatuan-konstruksi: Satu kesatuan sistem konstruksi dan tanggung jawab atas risiko kegagalan bangunan
        benih-pupuk: Pengadaan dan penyaluran benih unggul dan pupuk kepada petani
        prasarana-perumahan: Prasarana perumahan bagi masyarakat berpenghasilan rendah oleh pengembangnya
        hak-paten: Hanya dapat dilaksanakan pemegang hak paten atau pihak yang mendapat izin
        hak-cipta: Hanya dapat dilakukan pemegang hak cipta atau pihak yang mendapat izinnya
        konsultan-hukum: Konsultan hukum atau arbiter yang tidak direncanakan dan tidak dapat ditunda
        dewan-sengketa: Jasa ahli dewan sengketa konstruksi
        pemilihan-ulang-gagal: Tender/seleksi ulang gagal
        prakualifikasi-ulang-satu-lulus: Hanya satu peserta lulus prakualifikasi ulang
        pemutusan-kontrak: Melanjutkan pekerjaan setelah pemutusan kontrak
        permintaan-berulang: Permintaan berulang kepada penyedia yang sama
  bertumpu_pada_kontrak_sebelumnya:
    judul: kriterianya bertumpu pada kontrak sebelumnya
    tabel:
      baris:
        - {bila: {fakta.kriteria_penunjukan: [permintaan-berulang, pemutusan-kontrak, kesatuan-konstruksi]}, maka: true}
        - {maka: false}
