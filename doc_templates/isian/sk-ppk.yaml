# Isian naskah sk-ppk: lihat ../isian.yaml untuk arti kuncinya.
# Naskah berikut dalam kasus ini mengutipnya (bagian/keputusan-ppk.yaml). Paket lain mengutip `pejabat.ppk.sk`.

atas_permintaan: ya
kop: perangkat-daerah
isian:
  nip_ditetapkan: {judul: NIP pejabat yang ditetapkan, tipe: nip} # naskah berikut mencocokkannya dengan PPK-nya
  sertifikat: {judul: nomor sertifikat PPK, tipe: teks, wajib: false}
  beban_biaya: {judul: pembebanan biaya, tipe: teks}
  # Pasal 11 ayat (2) Perpres 16/2018; pelaksanaan-kontrak/1 hanya membolehkan PPK menandatangani kontrak dengan pelimpahan ini.
  pelimpahan: {judul: kewenangan menandatangani kontrak, tipe: pilihan, pilihan: [dilimpahkan, tidak dilimpahkan]}
turunan:
  pelimpahan:
    tabel:
      baris:
        - {bila: {pejabat_penandatangan_kontrak.nip: {ada: ya, bukan: ppk.nip}, ppk.nip: {ada: ya}}, maka: tidak dilimpahkan}
        - maka: dilimpahkan
  diktum: {sertakan: diktum-tambahan}
  beban_biaya: {pakai: {yang_ada: [sumber_dana]}}
  sebutan_perpres: {sertakan: perpres}
  nip_ditetapkan: {pakai: {yang_ada: [ppk.nip]}}
