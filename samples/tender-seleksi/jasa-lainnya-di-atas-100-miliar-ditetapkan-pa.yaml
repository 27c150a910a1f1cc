# Jasa lainnya memakai ambang umum, sama dengan barang dan konstruksi (baris 11).
kasus: jasa-lainnya-di-atas-100-miliar-ditetapkan-pa
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100005"
  nama: Jasa Pengelolaan Persampahan Tahun Jamak
  jenis: jasa-lainnya
  pagu: 108000000000
  hps: 106900000000
  perangkat_daerah: Sekretariat Daerah
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
  ada_sanggah: false
