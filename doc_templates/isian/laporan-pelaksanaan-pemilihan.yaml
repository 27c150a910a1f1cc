# Isian naskah laporan-pelaksanaan-pemilihan: lihat ../isian.yaml untuk arti kuncinya.
# Dibuat sebagai draf (setiap kali baris 3 dilalui) dan laporan yang disahkan (baris 4). Baris 5 mengarsipkan lembar yang sama,
# kecuali isiannya memuat satu salinan lagi.
# Yang tidak diketik pada sebuah salinan mengikuti salinan sebelumnya.

di_luar_baris:
  judul: Arsip laporan pelaksanaan pemilihan penyedia
  kapan: bila arsipnya perlu lembar dan nomor sendiri
  sesudah: {pengesahan-laporan: [disetujui]}
mungkin: [pengesahan-laporan]
premis: {pengesahan-laporan: [disetujui, dikembalikan]}
isian:
  periode: {judul: periode laporan, tipe: teks}
  daftar_paket:
    judul: daftar paket
    tipe: daftar
    kolom:
      nama: {judul: nama paket, tipe: teks}
      kode_tender: {judul: kode tender, tipe: teks}
      perangkat_daerah: {judul: perangkat daerah, tipe: teks}
      metode:
        judul: metode pemilihan
        tipe: pilihan
        pilihan: [Tender, Tender Cepat, Seleksi, Penunjukan Langsung, Pengadaan Langsung]
      jenis:
        judul: jenis pengadaan
        tipe: pilihan
        pilihan: [Barang, Pekerjaan Konstruksi, Jasa Lainnya, Jasa Konsultansi]
      pagu: {judul: pagu anggaran, tipe: rupiah}
      hps: {judul: HPS (termasuk PPN), tipe: rupiah, wajib: false} # belanja kecil tidak memerlukannya
      penyedia: {judul: nama penyedia, tipe: teks, wajib: false}
      hasil: {judul: nilai hasil pemilihan (termasuk PPN), tipe: rupiah, wajib: false}
      keterangan: {judul: keterangan, tipe: paragraf, wajib: false}
  masalah:
    judul: masalah # daftar kosong bila tidak ada
    tipe: daftar
    boleh_kosong: true
    kolom:
      uraian: {judul: masalah, tipe: paragraf}
      tindak_lanjut: {judul: tindak lanjut, tipe: paragraf}
  salinan:
    judul: penerima salinan
    tipe: daftar
    kolom:
      nama: {judul: penerima salinan, tipe: teks}
  tanggal_arsip: {judul: tanggal pengarsipan, tipe: tanggal, wajib: false}
  tempat_arsip: {judul: tempat penyimpanan arsip, tipe: teks}
turunan:
  periode: {ambil: {dari: sebelumnya.laporan_pelaksanaan_pemilihan, kolom: periode}}
  daftar_paket: {ambil: {dari: sebelumnya.laporan_pelaksanaan_pemilihan, kolom: daftar_paket}}
  masalah: {ambil: {dari: sebelumnya.laporan_pelaksanaan_pemilihan, kolom: masalah}}
  rekap_metode:
    judul: rekapitulasi menurut metode
    kelompok: {dari: daftar_paket, menurut: metode, jumlah: {pagu: pagu, hps: hps, hasil: hasil}}
  rekap_jenis:
    judul: rekapitulasi menurut jenis
    kelompok: {dari: daftar_paket, menurut: jenis, jumlah: {pagu: pagu, hps: hps, hasil: hasil}}
  paket_selesai: {judul: paket yang ada hasilnya, saring: {dari: daftar_paket, kolom: hasil, ada: true}}
  banyak_paket: {judul: jumlah paket, banyak: {dari: daftar_paket}}
  banyak_paket_selesai: {judul: jumlah paket yang ada hasilnya, banyak: {dari: paket_selesai}}
  hps_selesai: {judul: nilai HPS paket yang ada hasilnya, jumlah: {dari: paket_selesai, kolom: hps}}
  hasil_selesai: {judul: nilai hasil pemilihan, jumlah: {dari: paket_selesai, kolom: hasil}}
  paket_tanpa_hps: {saring: {dari: paket_selesai, kolom: hps, kosong: true}}
  hasil_tanpa_hps: {judul: nilai hasil pemilihan paket tanpa HPS, jumlah: {dari: paket_tanpa_hps, kolom: hasil}}
  efisiensi: {judul: efisiensi, nilai: hps_selesai + hasil_tanpa_hps dikurangi hasil_selesai}
  paket_dilaporkan:
    judul: daftar paket dengan efisiensinya
    setiap: {dari: daftar_paket, turunan: {selisih_hps: {judul: efisiensi, nilai: hps dikurangi hasil}}}
