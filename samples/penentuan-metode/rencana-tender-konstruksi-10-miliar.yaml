# Tender konstruksi Rp10.000.000.000: tepat pada batas, jadi tanpa jaminan penawaran.
kasus: rencana-tender-konstruksi-10-miliar
sop: penentuan-metode
regulasi: berlaku
tanggal: 2026-10-01
paket: {metode: tender, jenis: konstruksi, pagu: 10000000000}
