sejak: 2020-04-01
dasar_hukum: Pasal I Perbup 9/2020
parameter:
  - {id: masa_audit_hari, nilai: 14, kutipan: akun auditor berlaku 14 hari}
  - {id: ambang_pa_umum, nilai: 50000000000}
tenggat: [{id: masa-sanggah, lama: 7}]
fakta: [{id: sekda_setuju, judul: Persetujuan Sekda, tipe: ya-tidak, pertanyaan: "Sekda setuju?"}]
dokumen: [{id: persetujuan-sekda, judul: Surat persetujuan Sekda, jenis: surat}]
pemeriksaan: [{id: pagu-besar, tingkat: periksa, bila: paket.pagu = 100000000000, pesan: Pagu besar.}]
sop:
  - sop: tender-seleksi
    baris:
      - label: "11z"
        sebelum: "12"
        kegiatan: Sekda memeriksa hasil
        output: [{teks: Surat persetujuan, dokumen: persetujuan-sekda}]
        keputusan:
          - id: persetujuan-sekda
            judul: Persetujuan Sekda
            cabang:
              - {aturan: sekda-ya, nilai: setuju, jika: sekda_setuju = ya}
              - {aturan: sekda-tidak, nilai: ditolak, jika: sekda_setuju = tidak, lanjut: "11"}
  - sop: laporan-pemilihan
    baris:
      - label: "4"
        keputusan:
          - id: pengesahan-laporan
            cabang: [{aturan: pengesahan-laporan-dikembalikan, lanjut: "2", kutipan: laporan disusun ulang}]
  - sop: pelaksanaan-kontrak
    hapus: ["15", "16", "17", "18", "19"]
