sop: ubah-npwp
judul: SOP Perubahan NPWP Penyedia
kolom:
  - {judul: Penyedia, peran: penyedia}
  - {judul: Helpdesk, peran: helpdesk}
  - {judul: Verifikator, peran: verifikator}
baris:
  - label: "1"
    kegiatan: Menyiapkan dan membawa permohonan
    pelaksana: {peran: penyedia}
    waktu: N/A
  - label: "2"
    kegiatan: Mengecek kelengkapan berkas
    pelaksana: {peran: helpdesk}
    waktu: 10 menit
    keputusan:
      - id: kelengkapan
        judul: Kelengkapan berkas
        cabang:
          - {aturan: lengkap, nilai: lengkap, jika: berkas_lengkap = ya, lanjut: "3", kutipan: Bila lengkap}
          - {aturan: kurang, nilai: kurang, jika: berkas_lengkap = tidak, lanjut: "4", kutipan: Bila kurang}
  - label: "3"
    kegiatan: Bila lengkap, memberi tanda terima dan meneruskan kepada verifikator
    pelaksana: {peran: helpdesk}
    waktu: 5 menit
    output:
      - {teks: Tanda terima, dokumen: tanda-terima-berkas}
    lanjut: "5"
  - label: "4"
    kegiatan: Bila kurang, mengembalikan berkas untuk dilengkapi
    pelaksana: {peran: helpdesk}
    waktu: 5 menit
    lanjut: {baris: "1", kutipan: mengembalikan berkas}
  - label: "5"
    kegiatan: "Memeriksa berkas: bila cocok NPWP diubah; bila tidak cocok ditolak"
    pelaksana: {peran: verifikator}
    waktu: 2 hari kerja
    keputusan:
      - id: verifikasi
        judul: Verifikasi NPWP
        cabang:
          - {aturan: sah, nilai: sah, jika: npwp_sah = ya, lanjut: "6", kutipan: bila cocok NPWP diubah}
          - {aturan: tak-sah, nilai: ditolak, jika: npwp_sah = tidak, lanjut: selesai, status: ditolak, kutipan: bila tidak cocok ditolak}
  - label: "6"
    kegiatan: Mengirim konfirmasi
    pelaksana: {peran: verifikator}
    waktu: 1 hari
    output:
      - {teks: Konfirmasi, dokumen: konfirmasi-npwp}
