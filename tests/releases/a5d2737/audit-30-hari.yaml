# Surat tugas tidak menyebut akhir masa audit: akun auditor berlaku 30 hari.
# Akun dibuat 14 September, sehingga berlaku sampai 14 Oktober 2020.
# Coba: ubah tanggal `surat-info-akun` menjadi 2020-09-21. Akun berlaku sampai 21 Oktober 2020.
kasus: audit-30-hari
sop: registrasi-auditor
regulasi: perbup-balangan-21-2020 # Perbup saja; `berlaku` menambahkan hukum nasional
tanggal: 2020-09-14 # hari kasus mulai

fakta:
  berkas_lengkap: ya
  sudah_pelatihan: ya

pejabat:
  auditor:
    nama: Nama Auditor Contoh
    nip: "000000000000000301"
    jabatan: Auditor Muda
    instansi: Inspektorat Kabupaten Balangan
  pimpinan_instansi_auditor: {nama: Nama Inspektur Contoh, jabatan: Inspektur Kabupaten Balangan}

isian:
  surat-tugas-audit: {nomor: 700/77/ST/Inspektorat/2020, tanggal: 2020-09-03}
  permohonan-akun-auditor: {nomor: 700/81/Inspektorat/2020, tanggal: 2020-09-07}
  tanda-terima-surat:
    tanggal: 2020-09-08
    jam: 09.40 WITA
    diteruskan_kepada: Sekretaris Daerah
    berkas:
      - {uraian: Surat permohonan pembuatan akun, jumlah: 1 lembar}
      - {uraian: Formulir permohonan akun auditor, jumlah: 2 lembar}
      - {uraian: Surat tugas audit, jumlah: 1 lembar}
    penyerah: Nama Pengantar Surat Contoh
    penerima: {nama: Nama Petugas Penerima Contoh, nip: "000000000000000302", jabatan: Petugas Penerima Surat}
  checklist-berkas-auditor:
    tanggal: 2020-09-14
    surat_permohonan: {ada: ya, bentuk: asli}
    formulir: {ada: ya, bentuk: asli}
    surat_tugas: {ada: ya, bentuk: salinan sesuai asli}
  surat-info-akun: {tanggal: 2020-09-14, user_id: AUDITORCONTOH01}
