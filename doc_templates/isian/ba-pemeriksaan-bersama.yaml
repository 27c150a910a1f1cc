# Isian naskah ba-pemeriksaan-bersama: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini.
# Baris `pengukuran` menurut urutan isian.kontrak.barang: cukup `lapangan` yang diketik.

pelengkap:
  judul: Berita acara penyerahan lokasi dan pemeriksaan bersama
  kapan: "pada awal pelaksanaan pekerjaan, setelah pelaksanaan-kontrak/10"
  dasar: Pasal 54 ayat (1) Peraturan Presiden Nomor 16 Tahun 2018
kop: perangkat-daerah
tahap: kontrak
isian:
  pengawas:
    judul: pengawas pekerjaan
    tipe: kelompok
    kolom:
      nama: {judul: nama pengawas, tipe: teks, wajib: false}
      jabatan: {judul: jabatan pengawas, tipe: teks, wajib: false}
  keadaan_lokasi: {judul: keadaan lokasi saat diserahkan, tipe: paragraf, dinilai: true}
  pengukuran:
    judul: hasil pengukuran
    tipe: daftar
    kolom:
      uraian: {judul: uraian pekerjaan, tipe: paragraf}
      satuan: {judul: satuan, tipe: teks}
      kontrak: {judul: volume kontrak, tipe: bilangan}
      lapangan: {judul: volume lapangan, tipe: bilangan, dinilai: true}
      selisih: {judul: selisih volume, tipe: bilangan, wajib: false}
      perubahan: {judul: tetap atau berubah, tipe: teks, wajib: false}
      harga_satuan: {judul: harga satuan (sebelum PPN hanya bila butir kontrak demikian), tipe: rupiah}
      nilai: {judul: nilai perubahan (sebelum PPN hanya bila butir kontrak demikian), tipe: rupiah, wajib: false}
turunan:
  pengukuran:
    setiap:
      dari: pengukuran
      dengan: {butir: kontrak.barang}
      turunan:
        uraian: {pakai: {yang_ada: [butir.uraian]}}
        satuan: {pakai: {yang_ada: [butir.satuan]}}
        kontrak: {pakai: {yang_ada: [butir.kuantitas]}}
        harga_satuan: {pakai: {yang_ada: [butir.harga_satuan]}}
        selisih: {nilai: lapangan dikurangi kontrak}
        perubahan: {menurut: {nilai: selisih, isi: {"0": tetap}, sejak: {"0": bertambah}, lain: berkurang}}
        nilai: {nilai: selisih kali harga_satuan}
  berubah: {judul: volume yang berubah, saring: {dari: pengukuran, kolom: perubahan, sama: [bertambah, berkurang]}}
  banyak_berubah: {banyak: {dari: berubah}}
  nilai_perubahan: {jumlah: {dari: berubah, kolom: nilai}}
  arah_nilai: {menurut: {nilai: nilai_perubahan, isi: {"0": berubah}, sejak: {"0": bertambah}, lain: berkurang}}
