# Isian naskah surat-jaminan: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini, satu isian tiap surat.
# Surat pertama tentang jaminan pertama dalam isian.kontrak.jaminan, dan seterusnya, kecuali `jaminan_ke` menyebut yang lain.

pelengkap:
  judul: Permintaan kebenaran jaminan, dan surat pencairannya
  kapan: "setelah jaminan diterima, sebelum pelaksanaan-kontrak/9; pencairan setelah penyedia cidera janji"
  dasar: Pasal 30 Peraturan Presiden Nomor 16 Tahun 2018
kop: perangkat-daerah
tahap: pemenang
isian:
  jaminan_ke: {judul: jaminan keberapa dalam daftar jaminan, tipe: jumlah}
  alamat_penerbit: {judul: alamat penerbit jaminan, tipe: teks, wajib: false}
  sebab_pencairan: {judul: sebab jaminan dicairkan, tipe: paragraf, wajib: false}
  rekening_kas: {judul: nomor rekening kas umum daerah, tipe: teks, wajib: false}
  # Dibaca pemeriksaan. Permintaan kebenaran tidak mencetaknya, karena jawaban baru ada sesudah surat itu dikirim.
  jawaban_penerbit: {judul: jawaban penerbit, tipe: pilihan, wajib: false, pilihan: [benar, tidak benar, belum dijawab]}
  jenis: {judul: jenis jaminan, tipe: teks}
  penerbit: {judul: penerbit jaminan, tipe: teks}
  nomor_jaminan: {judul: nomor jaminan, tipe: teks}
  nilai: {judul: nilai jaminan, tipe: rupiah}
  mulai: {judul: jaminan berlaku mulai, tipe: tanggal}
  selesai: {judul: jaminan berlaku sampai, tipe: tanggal}
turunan:
  ketentuan: {sertakan: ketentuan-kontrak}
  jaminan_ke: {hitung: {tambah: [naskah_ke]}}
  jenis: {ambil: {dari: kontrak.jaminan, kolom: jenis, ke: jaminan_ke}}
  penerbit: {ambil: {dari: kontrak.jaminan, kolom: penerbit, ke: jaminan_ke}}
  nomor_jaminan: {ambil: {dari: kontrak.jaminan, kolom: nomor, ke: jaminan_ke}}
  nilai: {ambil: {dari: kontrak.jaminan, kolom: nilai, ke: jaminan_ke}}
  mulai: {ambil: {dari: kontrak.jaminan, kolom: mulai, ke: jaminan_ke}}
  selesai: {ambil: {dari: kontrak.jaminan, kolom: selesai, ke: jaminan_ke}}
  # Jaminan dari masa pemilihan tidak diatur kontrak.
  hukum_umum: {kalimat: {bunyi: "Pasal 30 ayat (4) {perpres}"}}
  dasar_pencairan:
    tabel: {baris: [{bila: {jenis: {ada: ya, kata: [pelaksanaan, uang muka, pemeliharaan]}}, maka: "{rujukan_jaminan}"}, {maka: "{hukum_umum}"}]}
