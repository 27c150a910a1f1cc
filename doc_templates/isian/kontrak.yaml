# Isian naskah kontrak, surat perjanjian dengan syarat umum dan khususnya: lihat ../isian.yaml, yang memuat juga data kontrak yang dipakai bersama.

pelengkap:
  judul: Surat perjanjian dengan syarat umum dan syarat khususnya
  kapan: pada pelaksanaan-kontrak/9
  disebut: true
  menetapkan: {kontrak.bentuk: surat perjanjian}
kop: perangkat-daerah
isian:
  urutan_dokumen: # bila tidak diisi: urutan baku
    judul: urutan dokumen kontrak
    tipe: daftar
    wajib: false
    kolom:
      dokumen: {judul: dokumen kontrak, tipe: teks}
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
