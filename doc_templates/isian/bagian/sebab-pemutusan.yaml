# Sebab pemutusan kontrak sebagai kalimat. Naskah yang menyertakannya memberi `kode_sebab`.

turunan:
  bunyi_sebab:
    judul: sebab pemutusan
    menurut:
      nilai: kode_sebab
      isi:
        KKN: "Penyedia terbukti melakukan korupsi, kolusi, nepotisme, atau kecurangan dalam pengadaan ini"
        pinjam bendera: Penyedia terbukti meminjam atau menggunakan nama perusahaan lain
        pailit: Penyedia dinyatakan pailit oleh pengadilan
        daftar hitam: Penyedia ternyata dikenai sanksi daftar hitam sebelum kontrak ditandatangani
        tiga surat peringatan: Penyedia gagal memperbaiki kinerjanya setelah mendapat tiga kali surat peringatan
        jaminan tidak berlaku: Penyedia tidak mempertahankan berlakunya jaminan pelaksanaan
        lalai: Penyedia lalai memenuhi kewajibannya dan tidak memperbaikinya dalam waktu yang ditetapkan
        tidak mampu menyelesaikan: "Penyedia tidak akan mampu menyelesaikan seluruh pekerjaan, walaupun diberi kesempatan"
        menghentikan pekerjaan: Penyedia menghentikan pekerjaan tanpa persetujuan melewati batas waktu dalam kontrak
