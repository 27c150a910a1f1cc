# Values that may be silent. `side` is that of `probing.Trial`; `places` are shell patterns.
- side: reached
  places: [isian.kontrak.disetor]
  reason: It settles the follow-up on a supplier's debt (rules/tindak-lanjut.yaml), which is no paper or finding.
- side: unread
  places:
    - penyedia.nib
    - penyedia.rekening.*
    - penyedia.email
    - penyedia.skala
    - penyedia.pkp
    - penyedia.perorangan
    - penyedia.sertifikat_konstruksi
    - penyedia.wakil.jabatan
  reason: It describes the firm and not this purchase, so it is true also where no paper or tax needs it.
- side: unread
  places: [paket.*, penyedia.kualifikasi.*, penyedia.pembuktian.*, penyedia.penawaran.*]
  reason: Imports bring it for every package and bidder, and lists and reports show it. A shop purchase prints none of it.
- side: unread
  places: [isian.jadwal.*]
  reason: It is a plan, which proposes open dates. Where every date is typed, nothing is left to propose.
- side: unread
  places: [isian.pengulangan.*]
  reason: The program writes it when a round is repeated, and only the papers of a repeated selection read it.
- side: unread
  places: [isian.*.alasan_pajak, isian.*.persetujuan_tahun_jamak, isian.belanja.imbalan_jasa, isian.kuitansi.*_faktur]
  reason: It supports a changed tax, a term of several years or a taxed sale, and is read once the case has that.
- side: unread
  places: [isian.kontrak.jaminan.*, isian.ba-pemeriksaan-bersama.pengukuran.*, isian.penyelenggara.tim_pelaksana.jabatan]
  reason: It is one cell of a table that is used. Whether it prints depends on the other cells of its row.
- side: unread
  places: [isian.dok-persiapan-pengadaan.satu_lembar]
  reason: It chooses a layout, and states no fact.
- side: passed
  places: [isian.ba-evaluasi-kualifikasi, isian.ba-klarifikasi-negosiasi]
  reason: The case failed just before their step. Prepared words record no act; a number or a date is reported.
- side: passed
  places: [isian.belanja]
  reason: It says what is bought, which is true also where nothing is paid.
- side: passed
  places: [fakta.*.tanggal_pengumuman]
  reason: It chooses the law, so it is read even where both days choose the same.
- side: passed
  places: [fakta.*.tipe_swakelola, fakta.*.aset_dikuasai_pengguna, fakta.*.kebutuhan_strategis]
  reason: The sample does reach a decision that reads it, but the package's method or kind settles that decision alone.
- side: unread
  places: [isian.kontrak.denda_dari, isian.kontrak.e_purchasing, isian.belanja.dana_bos]
  reason: It describes the contract or its funds, so it is true also where no penalty, bond or tax depends on it.
- side: unread
  places: [isian.ba-pemeriksaan-hasil.hasil_periksa.setara]
  reason: A check reads it, and is silent about any amount that covers the order, as both tried values do.
