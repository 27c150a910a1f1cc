# Isian naskah penilaian-kinerja-penyedia: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini.

pelengkap: {judul: Penilaian kinerja penyedia, kapan: "setelah serah terima pada pelaksanaan-kontrak/13"}
kop: perangkat-daerah
tahap: serah-terima
isian:
  aspek:
    judul: aspek penilaian
    tipe: daftar
    kolom:
      uraian: {judul: aspek, tipe: teks}
      indikator: {judul: indikator, tipe: paragraf, wajib: false}
      bobot: {judul: bobot dalam persen, tipe: jumlah}
      skor: {judul: skor, tipe: ukuran, dinilai: true}
      nilai: {judul: nilai tertimbang, tipe: ukuran}
  nilai_kinerja: {judul: nilai kinerja, tipe: ukuran}
  kategori: {judul: kategori kinerja, tipe: pilihan, dinilai: true, pilihan: [Sangat Baik, Baik, Cukup, Buruk]}
  catatan: {judul: catatan penilaian, tipe: paragraf, dinilai: true, wajib: false}
turunan:
  aspek: {setiap: {dari: aspek, turunan: {nilai: {nilai: skor kali bobot dibagi 100, desimal: 2}}}}
  nilai_kinerja: {jumlah: {dari: aspek, kolom: nilai}}
