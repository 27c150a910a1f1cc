# Isian naskah ba-rencana-aksi: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [ketersediaan-pelaku-usaha]
fakta: [jumlah_pelaku_usaha_memenuhi]
premis: {ketersediaan-pelaku-usaha: [tersedia, tidak-tersedia]}
isian:
  tempat: {judul: tempat pembahasan, tipe: teks}
  hadir:
    judul: peserta pembahasan
    tipe: daftar
    kolom:
      nama: {judul: nama peserta, tipe: teks}
      jabatan: {judul: jabatan, tipe: teks}
      instansi: {judul: instansi, tipe: teks}
  rencana_aksi:
    judul: rencana aksi
    tipe: daftar
    kolom:
      masalah: {judul: masalah, tipe: paragraf}
      aksi: {judul: rencana aksi, tipe: paragraf}
      penanggung_jawab: {judul: penanggung jawab, tipe: teks}
      batas_waktu: {judul: batas waktu, tipe: tanggal}
  usulan_program:
    judul: usulan program perbaikan
    tipe: daftar
    kolom:
      uraian: {judul: usulan program, tipe: paragraf}
