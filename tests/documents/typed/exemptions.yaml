# Values that may be silent. `side` is that of `probing.Trial`; `places` are shell patterns.
- side: reached
  places: [isian.kontrak.disetor]
  reason: It settles the follow-up on a supplier's debt (rules/tindak-lanjut.yaml), which is no paper or finding.
- side: unread
  places:
    - penyedia.nib
    - penyedia.email
    - penyedia.skala
    - penyedia.pkp
    - penyedia.perorangan
    - penyedia.sertifikat_konstruksi
    - penyedia.wakil.jabatan
  reason: It describes the firm and not this purchase, so it is true also where no paper or tax needs it.
