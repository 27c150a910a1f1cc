# yaml-language-server: $schema=../skema/sop.schema.json
# Perbup Balangan 21/2020, Lampiran, Pasal 4 ayat (1) huruf b:
# SOP Perencanaan Pengadaan.
# Disalin apa adanya (salah ketik dipertahankan): kegiatan, teks, penanda, waktu, keterangan, dan kutipan.
# Selebihnya bacaan penyusun; setiap tafsir menunjuk anomali.yaml dan memberi penjelasannya.
# Yang tidak ditulis mengikuti tabel: sesudah suatu baris dijalani baris di bawahnya, dan dokumen yang dinamai
# kolom Output dihasilkan baris itu.

sop: perencanaan-pengadaan
judul: STANDAR OPERASIONAL PROSEDUR (SOP) PERENCANAAN PENGADAAN
singkat: Perencanaan pengadaan
pasal: Pasal 4 ayat (1) huruf b
kolom_keterangan: true
kolom:
  - {judul: PA/PPK, peran: pa-kpa}
  - {judul: PPK, peran: ppk}
  - {judul: Kepala UKPBJ, peran: kepala-ukpbj}
  - {judul: Jabfung PPBJ, peran: jf-ppbj}
baris:
  - label: "1"
    jenis: mulai
    kegiatan: Mulai

  - label: "2"
    kegiatan: Menetapkan PPK untuk melaksanakan Perencanaan Pengadaan Barang/Jasa
    pelaksana:
      peran: pa-kpa
      keyakinan: tinggi
      alasan: '"Menetapkan PPK" adalah kewenangan PA (Pasal 9 ayat (1) huruf g Perpres 16/2018).'
    kelengkapan:
      - {teks: Renja, dokumen: renja}
    waktu: 1 hari
    output:
      - {teks: Penunjukkan PPK, dokumen: sk-ppk}

  - label: "3"
    kegiatan: >-
      Melakukan inventarisir perencanaan pengadaan : a) Jika diperlukan, memyampaikan permintaan asistensi
      penyusunan perencanaan pengadaan kepada UKPBJ b) Jika tidak, maka dilanjutkan dengan identifikasi
      kebutuhan barang/jasa
    pelaksana:
      peran: ppk
      keyakinan: tinggi
      alasan: Masukannya Penunjukkan PPK; PPK yang meminta asistensi ke UKPBJ.
    kelengkapan:
      - {teks: Penunjukkan PPK, penanda: "4.", dokumen: sk-ppk}
      - {teks: Renja, penanda: "5.", dokumen: renja}
    waktu: 2 hari
    output:
      - {teks: Surat permohonan asistensi, dokumen: surat-permohonan-asistensi}
    keputusan:
      - id: asistensi-perencanaan
        judul: Asistensi penyusunan perencanaan pengadaan
        cabang:
          - aturan: asistensi-perencanaan-diperlukan
            nilai: diperlukan # dinyatakan dalam naskah surat-tugas-jf
            jika: perlu_asistensi = ya
            lanjut: "4"
            kutipan: >-
              Jika diperlukan, memyampaikan permintaan asistensi penyusunan perencanaan pengadaan kepada UKPBJ
          - aturan: asistensi-perencanaan-tidak-diperlukan
            nilai: tidak-diperlukan
            jika: perlu_asistensi = tidak
            lanjut: "6"
            kutipan: Jika tidak, maka dilanjutkan dengan identifikasi kebutuhan barang/jasa
    dokumen:
      - {id: surat-permohonan-asistensi, jika: keputusan.asistensi-perencanaan = diperlukan}

  - label: "4"
    kegiatan: Menunjukkan Jabfung PPBJ untuk melaksanakan asistensi perencanaan pengadaan
    pelaksana:
      peran: kepala-ukpbj
      keyakinan: tinggi
      alasan: Menunjuk Jabfung PPBJ atas surat permohonan asistensi.
    kelengkapan:
      - {teks: Surat permohonan asistensi, dokumen: surat-permohonan-asistensi}
    waktu: 1 hari
    output:
      - {teks: Penunjukkan pengelola pengadaan / Jabfung PPBJ, dokumen: surat-tugas-jf}

  - label: "5"
    kegiatan: Mendukung kinerja PPK dalam melaksanakan perencanaan pengadaan
    pelaksana:
      peran: jf-ppbj
      keyakinan: tinggi
      alasan: '"Mendukung kinerja PPK" = pelaksana asistensi yang ditunjuk di baris 4.'
    kelengkapan:
      - {teks: Dokumen analisis resiko, dokumen: register-risiko}
    waktu: Sesuai kebutuhan
    output:
      - {teks: Analisis resiko terbaru, dokumen: register-risiko}
    dokumen: []  # AN-16: disalin dari SOP lain

  - label: "6"
    kegiatan: Mengidentifikasi kebutuhan barang/jasa berdasarkan Rencana Kerja (Renja) SKPD
    pelaksana:
      peran: ppk
      juga: [jf-ppbj]
      keyakinan: tinggi
      alasan: PPK menyusun perencanaan (Pasal 11 ayat (1) huruf a Perpres 16/2018); kelanjutan cabang b baris 3.
    kelengkapan:
      - {teks: Database barang milik daerah, penanda: "3.", dokumen: database-bmd}
      - {teks: Rencana kebutuhan SKPD, penanda: "4.", dokumen: rencana-kebutuhan}
      - {teks: "", penanda: "5."}
    waktu: 2 hari
    output:
      - teks: Barang/jasa teridentifikasi sesuai dengan kodefikasi dan kategorisasi
        dokumen: identifikasi-kebutuhan

  - label: "7"
    kegiatan: Menetapkan Barang/Jasa sesuai dengan kodefikasi dan kategorisasi
    pelaksana:
      peran: pa-kpa
      juga: [ppk]
      keyakinan: sedang
      alasan: Kata "Menetapkan"; PA menetapkan perencanaan (Pasal 9 ayat (1) huruf c Perpres 16/2018). Bisa juga PPK.
    kelengkapan:
      - {teks: Dokumen rencana penanganan resiko, dokumen: rencana-penanganan}
    waktu: 1 hari
    output:
      - {teks: Pemantauan dan pengendalian resiko, dokumen: laporan-risiko}
    dokumen: []  # AN-17: disalin dari SOP lain

  - label: "8"
    kegiatan: Memasukkan rencana kebutuhan pengadaan barang/jasa kedalam RKA perangkat daerah
    pelaksana:
      peran: ppk
      juga: [pa-kpa]
      keyakinan: rendah
      alasan: Pekerjaan penyusunan RKA di perangkat daerah; teks tidak menyebut pelaku.
    kelengkapan:
      - {teks: Dokumen penetapan barang/jasa, dokumen: penetapan-barang-jasa}
    waktu: 1 jam
    output:
      - {teks: Kebutuhan B/J dalam RKA, bukan_dokumen: "kondisi:rka-memuat"}

  - label: "9"
    kegiatan: Menentukan cara pengadaan barang/jasa
    pelaksana:
      peran: ppk
      juga: [pa-kpa]
      keyakinan: sedang
      alasan: Bagian dari penyusunan perencanaan ("cara", Pasal 18 ayat (1) Perpres 16/2018); teks tidak menyebut pelaku.
    waktu: 30 menit
    output:
      - {teks: Cara pengadaan sudah ditentukan, bukan_dokumen: "kondisi:cara"}

  - label: "10"
    kegiatan: >-
      Menyusun : 1. Spesifikasi teknis/KAK 2. RAB/perkiraan biaya 3. Pemaketan 4. Rencana jadwal Pengadaan
      Barang/Jasa
    pelaksana:
      peran: ppk
      keyakinan: tinggi
      alasan: Menyusun spek/KAK, RAB, pemaketan, jadwal = tugas PPK (Pasal 11 ayat (1) Perpres 16/2018).
    kelengkapan:
      - {teks: Laporan pemantauan dan pengendalian resiko, dokumen: laporan-risiko}
    waktu: 1 hari
    output:
      - {teks: Laporan konsolidasi dan catatan hasil analisis, dokumen: laporan-konsolidasi-risiko}
    dokumen: []  # AN-18: disalin dari SOP lain

  - label: "11"
    kegiatan: Menetapkan dan mengumumkan Rencana Umum Pengadaan (RUP) melalui SIRUP
    pelaksana:
      peran: pa-kpa
      keyakinan: tinggi
      alasan: '"Menetapkan dan mengumumkan RUP" = kewenangan PA (Pasal 9 ayat (1) huruf d Perpres 16/2018).'
    kelengkapan:
      - {teks: Rencana jadwal, penanda: •, dokumen: jadwal-pengadaan}
      - {teks: Pagu, penanda: •, dokumen: dpa}
      - {teks: Spesifikasi teknis/KAK, penanda: •, dokumen: spek-kak}
      - {teks: Daftar paket PBJ, penanda: •, dokumen: daftar-paket}
    output:
      - {teks: RUP ditetapkan dan diumumkan, dokumen: rup}

  - label: "12"
    jenis: selesai
    kegiatan: Selesai
