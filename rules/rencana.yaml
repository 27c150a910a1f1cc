# Pemeriksaan rencana setahun dengan `pbj batch`. Batas nilai dan pasalnya berasal dari keputusan SOP ini.
sop: penentuan-metode
keputusan: kesesuaian-metode
sesuai: [sesuai]
tidak_sesuai: [tidak-sesuai] # nilai selebihnya dihitung "tidak dicakup"

# Kolom pembantu ekspor (doc_templates/impor.yaml) yang menjawab sebuah fakta.
fakta: {_swakelola: tipe_swakelola}

# Ditanyakan bila paket-paket satu perangkat daerah masing-masing sesuai, tetapi jumlahnya melampaui batas metodenya.
pemecahan:
  metode: [pengadaan-langsung]
  sama: [jenis, tahun_anggaran]
  serupa: [kode_rekening, nama] # yang pertama terisi
  # Pola (regex) yang dibuang dari nama, yang dibaca dalam huruf kecil dan tanpa tanda baca.
  abaikan:
    - \b(tahap|paket|bagian|segmen|termin|triwulan|tw|semester|lot) (ke )?([0-9]+|[ivx]+|[a-z]|pertama|kedua|ketiga)\b
    - \blanjutan\b
    - (?<!\brt)(?<!\brw)(?<!\bno)(?<!sdn)(?<!smpn)(?<!negeri) ([0-9]{1,2}|[ivx]{1,4})$
  pertanyaan: Apakah paket-paket ini memang kebutuhan yang terpisah?
  penjelasan: >-
    Ini pertanyaan, bukan temuan: pemecahan paket dilarang bila maksudnya menghindari tender atau seleksi, dan maksud
    tidak terbaca dari rencana. Lokasi atau waktu yang berbeda dapat menjadi alasannya. Pengelompokannya tafsir aplikasi ini:
    pengadaan langsung dengan perangkat daerah, jenis, tahun, dan kode rekening yang sama; tanpa kode rekening, nama yang serupa.
  hukum: Perpres 16/2018 beserta perubahannya
  tempat: Pasal 20 ayat (2) huruf d
  kutipan: memecah Pengadaan Barang/Jasa menjadi beberapa paket dengan maksud menghindari Tender/Seleksi

# Yang tidak dapat dinilai dari rencana. Dengan `metode`, hanya disebut bila ada paketnya.
keterbatasan:
  - pesan: >-
      Pagu bukan HPS. Tanpa HPS, yang dibandingkan pagu (tafsir AN-100); paket yang pagunya di atas batas masih dapat sesuai
      bila HPS-nya lebih rendah. Bentuk kontrak dan jaminan baru pasti setelah ada nilai kontrak.
  - pesan: Paket dinilai menurut hukum pada tanggal yang disebut; paket yang dimulai pada hari lain dapat terkena batas lain.
  - metode: [pengadaan-langsung, tender, tender-cepat, seleksi]
    pesan: Rencana tidak menunjukkan apakah kebutuhannya ada dalam katalog elektronik, sehingga e-purchasing mungkin wajib.
  - metode: [pengadaan-langsung]
    pesan: >-
      Setiap baris dinilai sebagai satu paket menurut Perpres. Baris yang menghimpun beberapa kontrak (konsolidasi), belanja BLUD,
      dan tagihan bertarif resmi seperti listrik dapat tampak melampaui batas; pastikan dahulu cara pencatatannya.
  - metode: [e-purchasing]
    pesan: E-purchasing hanya sesuai bila barang atau jasanya tercantum dalam katalog elektronik.
  - metode: [penunjukan-langsung]
    pesan: Penunjukan langsung hanya sesuai dalam keadaan tertentu, yang tidak tertulis dalam rencana.
  - metode: [tender-cepat]
    pesan: Syarat spesifikasi dan kualifikasi pelaku usaha untuk tender cepat tidak diperiksa.
  - metode: [swakelola]
    pesan: Swakelola tidak dibatasi jenis dan nilai; kelayakannya dan pembelian di dalamnya tidak diperiksa.
  - metode: [lainnya]
    pesan: Apakah paket yang ditulis "Dikecualikan", darurat, sayembara, atau kontes memang demikian tidak diperiksa.
