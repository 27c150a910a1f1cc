# Isian naskah ba-persiapan-pelaksanaan: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini.

pelengkap:
  judul: Berita acara rapat persiapan pelaksanaan kontrak
  kapan: "setelah surat perintah mulai kerja pada pelaksanaan-kontrak/10, sebelum pekerjaan dimulai"
kop: perangkat-daerah
tahap: kontrak
isian:
  tempat: {judul: tempat rapat, tipe: teks}
  pengawas:
    judul: pengawas pekerjaan
    tipe: kelompok
    kolom:
      nama: {judul: nama pengawas, tipe: teks, wajib: false}
      jabatan: {judul: jabatan pengawas, tipe: teks, wajib: false}
  narahubung:
    judul: narahubung
    tipe: daftar
    kolom:
      pihak: {judul: pihak yang diwakili, tipe: teks}
      nama: {judul: nama narahubung, tipe: teks}
      telepon: {judul: telepon narahubung, tipe: teks}
  pembahasan:
    judul: pokok pembahasan
    tipe: daftar
    kolom:
      pokok: {judul: pokok pembahasan, tipe: teks}
      kesepakatan: {judul: kesepakatan, tipe: paragraf}
  program_mutu:
    judul: isi program mutu
    tipe: daftar
    kolom:
      isi: {judul: isi program mutu, tipe: teks}
      ada: {judul: ada atau tidak, tipe: ya-tidak}
      catatan: {judul: catatan atas isi program mutu, tipe: paragraf, dinilai: true, wajib: false}
turunan:
  surat_perintah: {ambil: {dari: sebelumnya.spmk, kolom: nomor}}
  tanggal_perintah: {ambil: {dari: sebelumnya.spmk, kolom: tanggal}}
  belum_ada: {judul: isi program mutu yang belum ada, saring: {dari: program_mutu, kolom: ada, sama: [false]}}
  pedoman: {menurut: {nilai: tanggal, sejak: {2026-09-22: Lampiran II angka 6.8 Peraturan LKPP Nomor 3 Tahun 2026}}}
