# Dikerjakan sendiri dengan satu tenaga ahli, dan dibayar setelah serah terima.
kasus: swakelola-tipe-i-lengkap
sop: swakelola
regulasi: berlaku
tanggal: 2026-10-01
paket:
  metode: swakelola
  nama: Pelatihan Kader Posyandu
  jenis: jasa-lainnya
  pagu: 150000000
  kode_rup: "41100042"
  perangkat_daerah: Dinas Kesehatan
  lokasi: Kecamatan Paringin
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2026
  tahun_anggaran: 2026
  kode_rekening: 5.1.02.02.01.0001
fakta:
  tipe_swakelola: i
  dana_tahap_dibayarkan: tidak
  swakelola_selesai: ya
  hasil_swakelola_sesuai: ya
isian:
  penyelenggara:
    tim_persiapan:
      - {nama: Nama Perencana Satu, nip: "000000000000000301", jabatan: Staf}
    tim_pelaksana:
      - {nama: Nama Pelaksana Satu, nip: "000000000000000311", jabatan: Staf}
      - {nama: Nama Pelaksana Dua, nip: "000000000000000312", jabatan: Staf}
    tim_pengawas:
      - {nama: Nama Pengawas Satu, nip: "000000000000000321", jabatan: Staf}
  sk-tim-swakelola: {tanggal: 2026-10-05}
  kak-swakelola:
    tanggal: 2026-10-08
    latar_belakang: Kader baru belum terlatih mengukur pertumbuhan balita.
    sasaran: kader mampu mengukur dan mencatat pertumbuhan balita
    keluaran: 120 kader terlatih
    mulai: 2026-10-13
    selesai: 2026-11-26
    kegiatan:
      - {uraian: Penyusunan modul, waktu: Oktober 2026}
      - {uraian: Pelatihan, waktu: November 2026}
    rab:
      - {uraian: Honorarium pelatih, volume: 40 jam, harga_satuan: 500000}
      - {uraian: Transpor peserta, volume: 120 orang, harga_satuan: 150000}
    tenaga_ahli:
      - {uraian: ahli gizi masyarakat}
  laporan-swakelola:
    - tanggal: 2026-11-26
      mulai: 2026-10-13
      selesai: 2026-11-26
      kemajuan: 100
      uraian: Seluruh kegiatan telah selesai.
      belanja:
        - {uraian: Honorarium pelatih, bukti: Kuitansi 1/SW/2026, jumlah: 20000000}
        - {uraian: Transpor peserta, bukti: Kuitansi 2/SW/2026, jumlah: 17400000}
      temuan: Pekerjaan dan bukti belanja sesuai dengan laporan.
  bast-swakelola: {tanggal: 2026-12-01}
  pembayaran-swakelola:
    - {tanggal: 2026-12-02, pajak: 1000000}
