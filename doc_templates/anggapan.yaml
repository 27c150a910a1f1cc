# Nilai yang boleh kosong, tetapi tanpanya naskah mencetak hal lain. Selama kosong, anggapannya tercantum sebagai usulan
# pada naskah yang membacanya, sampai salah satu naskah itu terbit. Kolom tabel ditulis tanpa nomor baris.

anggapan:
  penyedia.penawaran.harga_terkoreksi: sama dengan harga penawaran
  penyedia.penawaran.harga_negosiasi: tidak ada negosiasi
  penyedia.penawaran.nilai_teknis: tidak diberi nilai
  penyedia.penawaran.memenuhi: lulus semua tahap evaluasi
  paket.bentuk_kontrak: yang paling sederhana
  isian.kontrak.bentuk: belum ditentukan, jadi disebut “Kontrak”
  isian.kontrak.uang_muka_persen: tidak diberikan
  isian.hps.batas_akhir: belum direncanakan
  isian.surat-pesanan.pelaksana: pejabat yang berwenang menurut nilai paket
  isian.ba-pemeriksaan-bersama.pengawas.jabatan: Pengawas Pekerjaan
  isian.ba-pemeriksaan-termin.pengawas.jabatan: Pengawas Pekerjaan
  isian.ba-persiapan-pelaksanaan.pengawas.jabatan: Pengawas Pekerjaan
  isian.laporan-pelaksanaan-pemilihan.daftar_paket.hasil: belum ada hasil pemilihan

menurut: # isian yang ditetapkan aturan menurut nilai paket, sehingga ikut bersandar pada anggapannya
  isian.kontrak.bentuk: paket.bentuk_kontrak
