# Dikerjakan instansi lain berdasarkan kesepakatan kerja sama.
kasus: swakelola-tipe-ii-lengkap
sop: swakelola
regulasi: berlaku
tanggal: 2026-10-01
paket:
  metode: swakelola
  nama: Kajian Mutu Air Minum
  jenis: konsultansi
  pagu: 150000000
  kode_rup: "41100043"
  perangkat_daerah: Dinas Kesehatan
  lokasi: Kecamatan Paringin
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2026
  tahun_anggaran: 2026
  kode_rekening: 5.1.02.02.01.0001
fakta:
  tipe_swakelola: ii
  ada_kesepakatan_kerja_sama: ya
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
    pelaksana:
      nama: Politeknik Negeri Contoh
      alamat: Jalan Contoh Nomor 30, Paringin
      bank: Bank Contoh
      rekening: "0000000030"
      atas_nama: Politeknik Negeri Contoh
  sk-tim-swakelola:
    tanggal: 2026-10-05
    sk_pelaksana: 12/SK/2026 tanggal 2 Oktober 2026
  kak-swakelola:
    tanggal: 2026-10-08
    latar_belakang: Mutu air minum rumah tangga belum terpetakan.
    sasaran: tersedianya peta mutu air minum
    keluaran: satu laporan kajian
    mulai: 2026-10-13
    selesai: 2026-11-26
    kegiatan:
      - {uraian: Pengambilan sampel, waktu: Oktober 2026}
      - {uraian: Analisis dan pelaporan, waktu: November 2026}
    rab:
      - {uraian: Uji laboratorium, volume: 200 sampel, harga_satuan: 400000}
      - {uraian: Honorarium peneliti, volume: 4 orang bulan, harga_satuan: 5000000}
  kontrak-swakelola:
    tanggal: 2026-10-12
    kesepakatan: 415/7/KS/2026 tanggal 1 Oktober 2026
  laporan-swakelola:
    - tanggal: 2026-11-26
      mulai: 2026-10-13
      selesai: 2026-11-26
      kemajuan: 100
      uraian: Seluruh kegiatan telah selesai.
      belanja:
        - {uraian: Uji laboratorium, bukti: Kuitansi 1/SW/2026, jumlah: 80000000}
        - {uraian: Honorarium peneliti, bukti: Kuitansi 2/SW/2026, jumlah: 20000000}
      temuan: Pekerjaan dan bukti belanja sesuai dengan laporan.
  bast-swakelola: {tanggal: 2026-12-01}
  pembayaran-swakelola:
    - {tanggal: 2026-12-02, pajak: 0}
