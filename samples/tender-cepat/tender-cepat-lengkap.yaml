# Tender cepat sampai pembayaran. Penawar terendah tidak lulus verifikasi, sehingga peringkat berikutnya menang.
kasus: tender-cepat-lengkap
sop: tender-cepat
regulasi: berlaku
tanggal: 2026-10-01

paket:
  metode: tender-cepat
  kode_rup: "61100031"
  kode_tender: "9100031"
  nama: Pengadaan Genset Puskesmas
  jenis: barang
  pagu: 600000000
  hps: 555000000
  perangkat_daerah: Dinas Kesehatan
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2026
  tahun_anggaran: 2026
  kode_rekening: 5.2.02.01.03.0004
  kelompok_kerja: Kelompok Kerja Pemilihan 1

penyedia:
  - nama: CV Contoh Lima
    npwp: "00.555.666.7-735.000"
    penawaran: {nomor: 05/CL/X/2026, tanggal: 2026-10-21, harga: 488400000, gugur: Izin usaha tidak sesuai, tahap_gugur: kualifikasi}
    pembuktian: {wakil: Nama Wakil Lima, sesuai: tidak, alasan: Izin usaha tidak sesuai}
  - nama: PT Contoh Enam
    npwp: "00.666.777.8-735.000"
    alamat: Jalan Contoh Nomor 16, Banjarmasin
    wakil: {nama: Nama Wakil Enam, jabatan: Direktur Utama}
    penawaran: {nomor: 612/PCE/2026, tanggal: 2026-10-22, harga: 510600000}
    pembuktian: {wakil: Nama Wakil Enam, sesuai: ya}
    pkp: true

fakta:
  katalog_elektronik: tidak-tersedia
  pelaku_usaha_terkualifikasi: ya
  spesifikasi_rinci: ya
  spek_rab_disetujui: ya
  perlu_pendampingan: tidak
  jumlah_penawaran: 2
  sebab_gagal_tender_cepat: tidak-ada
  hasil_disetujui: ya
  anggaran_tersedia: ya
  hasil_sesuai: ya

isian:
  jadwal: {pengumuman: 2026-10-19}
  laporan-reviu-spek-rab:
    nilai_rab: 580000000
    butir_reviu: [{sesuai: ya}, {sesuai: ya}, {sesuai: ya}]
    kesimpulan: Spesifikasi teknis dan RAB sesuai dengan kebutuhan dan pagu anggaran.
  persetujuan-spek-rab: {nomor: 600/223/Dinkes/2026}
  hps:
    sumber_data: [{uraian: daftar harga dua distributor bulan September 2026}]
    rincian: [{uraian: Genset diesel 30 kVA, volume: 4 unit, harga_satuan: 125000000}]
  dok-persiapan-pengadaan:
    - isi_bundel: [{nomor: 600/227/PPK-Dinkes/2026}, {}, {nomor: 600/229/PPK-Dinkes/2026}]
    - {}
  permohonan-pemilihan:
    rka_dpa: DPA Dinas Kesehatan Nomor 900/12/DPA/2026 tanggal 2 Januari 2026
    waktu_penggunaan: genset digunakan puskesmas mulai bulan Desember 2026
  ba-reviu-dpp: {butir_reviu: [{sesuai: ya}, {sesuai: ya}, {sesuai: ya}]}
  dok-pemilihan: {nomor: 027/78/DOKPIL/2026}
  undangan-tender-cepat:
    uraian_singkat: Pengadaan empat unit genset diesel 30 kVA.
    syarat_peserta: [{uraian: memiliki izin usaha perdagangan mesin}, {uraian: tidak sedang dikenai sanksi daftar hitam}]
    pukul: 10.00 WITA
  bahp: {hal_khusus: []}
  kontrak:
    lingkup: pengadaan empat unit genset diesel 30 kVA
    masa_hari: 21
    barang: [{harga_satuan: 127650000}]
    rekening: {bank: Bank Contoh, nomor: "0000000016"}
  ba-pemeriksaan-hasil:
    permohonan_nomor: 640/PCE/2026
    permohonan_tanggal: 2026-11-19
    hasil_periksa: [{volume_diterima: 4 unit, mutu: Sesuai dengan spesifikasi, sesuai: ya}]
  ba-pembayaran: {tagihan: 651/PCE/2026}
  belanja: {jenis: barang biasa}
  bast: {tanggal: 2026-11-19}
