# Akun auditor dibuat dan diaktifkan, beserta data semua naskahnya (baris 2, 4, dan 8).
# Surat tugas tidak mencantumkan masa akhir audit: 14 September + 30 hari = 14 Oktober (baris 7, AN-36).
kasus: akun-auditor-dengan-surat-lengkap
sop: registrasi-auditor
regulasi: perbup-balangan-21-2020
tanggal: 2020-09-14

pejabat:
  auditor:
    nama: Nama Auditor Contoh
    nip: "000000000000000301"
    pangkat: Penata (III/c)
    jabatan: Auditor Muda
    sk: Surat Tugas Inspektur Nomor 700/77/ST/Inspektorat/2020 tanggal 3 September 2020
    alamat: Jalan Contoh Nomor 6, Paringin
    instansi: Inspektorat Kabupaten Balangan
  pimpinan_instansi_auditor:
    nama: Nama Inspektur Contoh
    jabatan: Inspektur Kabupaten
  kasubbag_lpse:
    nama: Nama Kasubbag LPSE Contoh
    nip: "000000000000000002"
    pangkat: Penata Tingkat I (III/d)
    jabatan: Kepala Subbagian Layanan Pengadaan Secara Elektronik

fakta:
  berkas_lengkap: true
  sudah_pelatihan: true

isian:
  permohonan-akun-auditor:
    nomor: 700/81/Inspektorat/2020
    tanggal: 2020-09-07
  surat-tugas-audit:
    nomor: 700/77/ST/Inspektorat/2020
    tanggal: 2020-09-03
  tanda-terima-surat:
    nomor: 00871/09/2020
    tanggal: 2020-09-08
    jam: 09.40 WITA
    diteruskan_kepada: Sekretaris Daerah
    berkas:
      - uraian: Surat permohonan pembuatan akun
        jumlah: 1 lembar
        keterangan: Asli
      - uraian: Formulir permohonan pembuatan akun Auditor/Pemeriksa/Penyidik
        jumlah: 2 lembar
        keterangan: Asli
      - uraian: Surat tugas pemeriksaan
        jumlah: 1 lembar
        keterangan: Salinan
    penyerah: Nama Pengantar Surat Contoh
    penerima:
      nama: Nama Petugas Penerima Contoh
      nip: "000000000000000302"
      jabatan: Petugas Penerima Surat
  checklist-berkas-auditor:
    nomor: 027/109/CEKLIS-AUD/PBJ/IX/2020
    tanggal: 2020-09-14
    surat_permohonan:
      ada: true
      bentuk: asli
    formulir:
      ada: true
      bentuk: asli
      catatan: Diisi lengkap dan ditandatangani
    surat_tugas:
      ada: true
      bentuk: salinan sesuai asli
  surat-info-akun:
    nomor: 027/110/LPSE/PBJ/IX/2020
    tanggal: 2020-09-14
    user_id: AUDITORCONTOH01
