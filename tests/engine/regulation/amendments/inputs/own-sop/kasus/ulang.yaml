kasus: ulang
sop: ubah-npwp
tanggal: 2026-06-02
pemohon: {nama: CV Contoh, npwp_baru: "00.222.333.4-735.000"}
fakta: {berkas_lengkap: [tidak, ya], npwp_sah: ya}
isian:
  tanda-terima-berkas: {pembawa: Nama Contoh, tanggal: 2026-06-02}
  konfirmasi-npwp: {tanggal: 2026-06-04}
