# Isian naskah kontrak, surat perjanjian dengan syarat umum dan khususnya: lihat ../isian.yaml, yang memuat juga data kontrak yang dipakai bersama.

pelengkap:
  judul: Surat perjanjian dengan syarat umum dan syarat khususnya
  kapan: pada pelaksanaan-kontrak/9
  disebut: true
  menetapkan: {kontrak.bentuk: surat perjanjian}
kop: perangkat-daerah
mungkin: [kewajiban-jaminan-pelaksanaan]
premis:
  ketersediaan-anggaran: [tersedia]
  kontrak-anggaran: [tersedia]
  kontrak-bentuk: [surat-perjanjian]
isian:
  urutan_dokumen: # bila tidak diisi: urutan baku
    judul: urutan dokumen kontrak
    tipe: daftar
    wajib: false
    kolom:
      dokumen: {judul: dokumen kontrak, tipe: teks}
  cacat_mutu_bulan: {judul: tanggung jawab cacat mutu dalam bulan, tipe: jumlah}
  sskk: # yang tidak diisi dicetak dengan pengaturan baku
    judul: syarat-syarat khusus
    tipe: kelompok
    kolom:
      pencairan_jaminan: {judul: penggunaan jaminan yang dicairkan, tipe: paragraf, wajib: false}
      serah_terima_sebagian: {judul: serah terima sebagian, tipe: paragraf, wajib: false}
      gambar_terpasang: {judul: penyerahan gambar terpasang dan pedoman, tipe: paragraf, wajib: false}
      penyesuaian_harga: {judul: penyesuaian harga, tipe: paragraf, wajib: false}
      fasilitas: {judul: fasilitas dari pengguna, tipe: paragraf, wajib: false}
      perselisihan: {judul: penyelesaian perselisihan, tipe: paragraf, wajib: false}
      khusus: {judul: ketentuan khusus paket ini, tipe: paragraf, wajib: false}
turunan:
  cacat_mutu: {sertakan: cacat-mutu}
  syarat: {sertakan: perjanjian}
  # Jaminan pemeliharaan baru ada pada serah terima, dan tidak boleh mengubah kontrak yang sudah ditandatangani.
  jaminan_kontrak: {judul: jaminan, saring: {dari: kontrak.jaminan, kolom: jenis, selain: [pemeliharaan]}}
