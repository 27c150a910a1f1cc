# Two decisions in one row. The first reads an optional fact and computes a date.

sop: registrasi-auditor
judul: SOP Registrasi Auditor
kolom: [{judul: POKJA, peran: kelompok-kerja}]
baris:
  - {label: "4", kegiatan: Menerima permohonan}
  - label: "7"
    kegiatan: "Membuat akun sampai akhir audit jika dicantumkan; jika tidak, 30 hari. Akun aktif sesudah pelatihan"
    keputusan:
      - id: masa-audit
        judul: Masa audit
        cabang:
          - aturan: masa-audit-sesuai-surat-tugas
            nilai: sesuai-surat-tugas
            jika: ada masa_audit_selesai
            lanjut: "8"
            kutipan: sampai akhir audit jika dicantumkan
            hasil: {masa_audit_selesai: masa_audit_selesai}
          - aturan: masa-audit-default-30-hari
            nilai: default-30-hari
            jika: tidak ada masa_audit_selesai
            lanjut: "8"
            kutipan: jika tidak, 30 hari
            hasil: {masa_audit_selesai: tanggal + masa_audit_hari hari}
      - id: aktivasi-akun
        judul: Aktivasi akun
        cabang:
          - {aturan: akun-aktif, nilai: aktif, jika: sudah_pelatihan = ya, lanjut: "8", kutipan: Akun aktif}
          - {aturan: akun-menunggu, nilai: menunggu, jika: sudah_pelatihan = tidak, lanjut: "8", kutipan: Akun aktif}
  - {label: "8", kegiatan: Memberitahukan akun}
