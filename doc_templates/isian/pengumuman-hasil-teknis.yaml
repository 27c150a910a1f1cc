# Isian naskah pengumuman-hasil-teknis: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini.

pelengkap:
  judul: Pengumuman hasil evaluasi administrasi dan teknis
  kapan: "pada tender-seleksi/10 dengan dua file, sebelum file harga dibuka"
  dasar: Pasal 43 ayat (2) Peraturan Presiden Nomor 16 Tahun 2018
tahap: penawaran
premis: {kuorum-penawaran-perpanjangan: [terpenuhi]}
isian:
  pembukaan_harga: {judul: tanggal pembukaan file harga, tipe: tanggal}
  waktu: {judul: waktu pembukaan file harga, tipe: teks, wajib: false}
turunan:
  gugur_teknis: {judul: peserta yang tidak lulus, saring: {dari: penawar, kolom: penawaran.tahap_gugur, sama: [administrasi, teknis]}}
  lulus_teknis: {judul: peserta yang lulus, saring: {dari: penawar, kolom: penawaran.tahap_gugur, selain: [administrasi, teknis]}}
  lulus_diumumkan: # yang gugur tanpa tahap ditanyakan, bukan diumumkan lulus
    judul: peserta yang diumumkan lulus
    setiap:
      dari: lulus_teknis
      turunan:
        diumumkan:
          tabel:
            baris:
              - {bila: {penawaran.gugur: {ada: tidak}}, maka: "{nama}"}
              - {bila: {penawaran.tahap_gugur: {selain: [administrasi, teknis]}}, maka: "{nama}"}
