# Paketnya belum menyebut jenis dan pagu, maka baris 11 menunggu keduanya.
kasus: jenis-dan-pagu-paket-belum-diisi
sop: tender-seleksi
regulasi: perbup-balangan-21-2020
tanggal: 2020-04-01
paket:
  kode_rup: "25100005"
  nama: Jasa Kebersihan Gedung Kantor Pemerintah Daerah
  perangkat_daerah: Sekretariat Daerah
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 3
