# Isian naskah surat-tugas-jf: lihat ../isian.yaml untuk arti kuncinya.
# Tanpa `petugas` yang ditugaskan adalah pejabat.jf_ppbj dari kasus atau profil kantor.

premis: {asistensi-perencanaan: [diperlukan]}
isian:
  petugas:
    judul: pengelola pengadaan yang ditugaskan
    tipe: daftar
    wajib: false
    kolom:
      nama: {judul: nama pengelola pengadaan, tipe: teks}
      nip: {judul: NIP pengelola pengadaan, tipe: nip}
      pangkat: {judul: pangkat pengelola pengadaan, tipe: teks}
      jabatan: {judul: jabatan pengelola pengadaan, tipe: teks}
  tugas:
    judul: uraian tugas
    tipe: daftar
    kolom:
      uraian: {judul: uraian tugas, tipe: paragraf}
  mulai: {judul: tanggal mulai asistensi, tipe: tanggal}
  selesai: {judul: tanggal selesai asistensi, tipe: tanggal}
