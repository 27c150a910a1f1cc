# Isian naskah daftar-hadir: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini.

pelengkap: {judul: Daftar hadir, kapan: "pada setiap rapat atau pertemuan; satu isian untuk setiap acara"}
isian:
  acara: {judul: acara, tipe: paragraf}
  waktu: {judul: waktu, tipe: teks}
  tempat: {judul: tempat, tipe: teks}
  sebut_paket: {judul: sebutkan paketnya atau tidak, tipe: ya-tidak, wajib: false}
  hadirin:
    judul: hadirin
    tipe: daftar
    kolom:
      nama: {judul: nama, tipe: teks}
      jabatan: {judul: jabatan, tipe: teks, wajib: false}
      instansi: {judul: instansi, tipe: teks}
turunan:
  sebutan_ppk: # jabatannya sendiri bila sudah menyebut peran itu, seperti "Plh. PPK"
    tabel:
      baris:
        - {bila: {ppk.jabatan: {ada: ya, kata: [Pejabat Pembuat Komitmen, PPK]}}, maka: "{ppk.jabatan}"}
        - maka: Pejabat Pembuat Komitmen
  undangan:
    baris: {isi: [{nama: "{ppk.nama}", jabatan: "{sebutan_ppk}", instansi: "{perangkat_daerah}"}, pokja]}
  hadirin: {setiap: {dari: undangan, turunan: {instansi: {pakai: {yang_ada: [kelompok_kerja]}}}}}
