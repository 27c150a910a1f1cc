# The meanings in appendix/field-files.md, by the module and class that declare each record, in the page's order.
# After a change, run `python -m docs.references`.

declared.PaperFields:
  title: Paper
  about: The top level of `isian/<id>.yaml`.
  keys:
    isian: What staff can type under `isian.<id>` in a case
    turunan: Computed values. Each may use those above it
    keputusan: Decisions that the paper states. A row makes the paper only if all were taken
    mungkin: Decisions that it reads, but that a case need not have taken
    lanjutan: Decisions of later rows in the same round that it also records. They are read like `mungkin`; the variable `kasus_menunggu` says whether they may still come
    keputusan_setara: For a decision that it reads, the decision of another SOP that counts as that one. Both must use the same outcomes
    tanpa_keputusan_bila: If any of these decisions was taken, the paper is made even without its `keputusan`
    fakta: Facts that it reads as `fakta.<name>`
    parameter: Parameters that it reads as `parameter.<name>`. Those that an office has added need not be listed
    hasil: Results computed by the rules that it reads as `hasil.<name>`. Those of an office's own rules need not be listed
    premis: By decision, the outcomes under which the paper is [true](../reference/templates.md#premises)
    tahap: A stage of the [shared file](#shared-file). The paper gets its premises and those of all earlier stages; its own `premis` wins for the same decision
    melayani: By decision, the outcomes for which an [office's own template](../reference/templates.md#when-an-own-template-is-true) is true
    dilewati: By decision, the outcomes after which its row skips the paper, unless something was typed for it. Other papers keep their file names
    diulang: Its row makes one paper for each item of the list `isian.<id>`
    atas_permintaan: Its rows make it only [on request](../reference/templates.md#papers-on-request)
    pelengkap: Makes it a [supplementary paper](../reference/templates.md#supplementary-papers)
    di_luar_baris: Lets a case request a row's paper where no row makes it
    kop: The letterhead, by default `kantor`. The PPK's papers use `perangkat-daerah`
    kop_menurut: By decision and outcome, another letterhead. The first match wins
    kop_sesudah_pemenang_keluar: The letterhead from the day that a winner [leaves](../reference/templates.md#reserve-winners). It overrides the other two keys
    memuat: Its template prints [another paper's template](../reference/templates.md#one-template-within-another), with that paper's entries and changed wording
    sebagian: Turns off the check for names that are declared but not used by the template

declared.Entry:
  title: Entry
  about: One value that staff can type. Its name has lower-case letters, digits and `_`, and starts with a letter.
  keys:
    judul: The title, which a blank shows in a draft
    tipe: >-
      `teks` is one line and `paragraf` several. `jumlah` is a whole number, and `bilangan` may have a fraction (`62,5`).
      `ukuran` is text that checks compare as a number (`90 orang bulan`). `daftar` is a table, and `kelompok` a group of entries
    pilihan: The choices of a `pilihan`, at least two
    kolom: The columns of a `daftar`, or the members of a `kelompok`
    wajib: By default yes, so a missing value prints as a marked blank
    wajib_bila: Makes an optional entry required, depending on another
    boleh_kosong: A required `daftar` accepts `[]` as the answer "none"
    utama: The page asks for it first, even if it is optional or can be computed
    dapat_diduga: "With `wajib: false`, it is asked only where a [table row](#table-row) guesses it"
    dinilai: An official is accountable for it, so `lazim` cannot supply it. This always holds for `ya-tidak`

declared.Condition:
  title: Requirement
  keys:
    isian: Another entry of the same record or row
    sama: The value that must be typed there

outcomes.Premise:
  title: Premise
  about: "A bare outcome is short for `{nilai: outcome}`."
  keys:
    nilai: The outcome
    kecuali: An entry or derived value. If it is set, the paper is false after all, and the finding gives its title as the reason
    tiada_bila: As `kecuali`, where the value means that the paper's act did not take place. Nobody is then asked to issue it
    lalu: The paper is true only once one of these decisions is taken
    bercabang: The paper is true only if its template reads the decision, or `melayani` lists the outcome
    dinyatakan: The paper states the outcome although it has an exception, so it is among the decision's `naskah`

declared.Extra:
  title: Supplement
  keys:
    judul: The paper's title
    kapan: When an office makes it, in words
    dasar: Its legal basis, which the template reads as `dasar_pelengkap`
    menggantikan: Papers of rows that are not made if the case has this one
    disebut: A row names it too, and makes it if it is requested. The template's variable `pelengkap` is then false
    sekali: A procedure has only one, so a case's `[]` requests it, as `{}` does
    menetapkan: Values for empty shared entries, such as `kontrak.bentuk`, when a national procedure makes the paper
    dipicu: By decision, the outcomes that make it without a request, one paper each time, also if the next row triggers it again
    status: "`dipicu` applies only to a case with this status, such as `kembali`"
    diminta: By default yes. If no, it is made only when triggered

declared.OffRow:
  title: Request outside a row
  keys:
    judul: The title under which it is offered
    kapan: When an office makes it, in words
    sesudah: By decision, the outcomes that allow the request. Every decision must have one of its outcomes
    berulang: The web application offers another once the case has one

declared.Embedding:
  title: Embedding
  about: A place is a path in the case, such as `isian.kontrak`, and includes all beneath it.
  keys:
    menurut: The paper's own value that chooses the template
    naskah: For each of its values, the paper whose template is printed
    syarat: The places that both papers must print alike. Once the paper is issued, even an empty one binds
    terbuka: The places that print as dots, with all that is computed from them, also where they lie under `syarat`
    ganti: For a name in the embedded template, the paper's own value that is printed instead
    dilepas_oleh: The later paper after which the terms may change without a correction

declared.Release:
  title: Release
  keys:
    naskah: The id of the releasing paper
    bila: By decision, the outcomes under which it releases. Every decision must have one of its outcomes
    baris: Its table of changes, which is quoted to the signer of the embedded paper

declared.Fields:
  title: Shared file
  about: The top level of `isian.yaml`.
  keys:
    umum: Entries that every paper has, such as `nomor` and `tanggal`
    bersama: Entries that are typed once and read by several papers, such as `kontrak`. Each record may read those above it
    penilaian: How bids are scored and ranked
    peran: The officials that papers name, with their titles
    sebutan: How papers print coded values, such as "Jasa Lainnya" for `jasa-lainnya`
    metode: The methods with a national procedure, each with the words that mark a `lazim` wording as written for another method
    disebut: Papers from outside, whose number and date other papers cite
    tahap: The stages in order, each with the premises that it adds, by decision
    tanpa_naskah: By decision and outcome, the reason why no paper needs to record it
    asal: By document, where a row's output comes from that has no template

declared.Origin:
  title: Origin
  keys:
    dari: "Who makes it: the supplier, another system, the office as an attachment, or this program within other papers"
    keterangan: A short phrase that the page adds
    naskah: The papers that hold its substance

declared.Shared:
  title: Shared record
  keys:
    judul: The title
    isian: What staff can type under `isian.<name>`. An included part can supply this key
    turunan: Computed values
    diubah: How later papers [amend it](../reference/templates.md#amended-contracts)

declared.Revision:
  title: Amendment
  keys:
    oleh: The id of the amending paper
    judul: What a blank calls that paper
    didahului: Papers that come before it if their dates are equal or missing
    ganti: For a shared entry, the amending paper's value that replaces it
    penyedia: The same for the values of `pemenang`
    turunan: Values computed after each amendment. They read the record so far, `awal` (the original) and `pengubah` (the amending paper)
    baris: For a shared table, how its rows change
    sebut: For a shared text, the citation that each amendment appends, with the amending paper's values as `{nomor}`

declared.RowRevision:
  title: Row amendment
  keys:
    dari: The amending paper's table
    kunci: The column that names a row in both tables
    ganti: For a shared column, the column with its new value
    semula: For a shared column, the column with its old value, which must match too. A row without a match is added if its old values are 0, or if this key is absent

declared.Scoring:
  title: Scoring
  keys:
    menurut: The paper whose entries say how bids are scored
    dicatat: Papers that record who passed. The blacklist is read on the date of the first that has one
    kualifikasi_dahulu: A fact that only a case with prequalification answers. There, a qualified firm's bid has not yet passed
    undangan_disepakati: Where firms are invited in turn, the fact that tells how each invitation ended, with the answer that means agreement. That firm wins, unless a first rank is typed
    turunan: Computed values. They read that paper's entries, the package, and the bids as `penawar`

derived.Derived:
  title: Derived value
  about: Each has `nilai` or exactly one operation, or else `sertakan` alone. [Derived values](../reference/templates.md#derived-values) explains how they behave.
  keys:
    judul: The title; by default the name, with spaces for `_`
    cadangan: A fallback for the entry of the same name. It applies only if `lazim` has no value for it and its own inputs are filled
    sertakan: Inserts the `isian` and `turunan` of `isian/bagian/<name>.yaml` here. The including file's own names win
    nilai: An [expression](../reference/rule-language.md#expressions), such as `"1,5% dari neto"`. The next five keys go only with it
    pembulatan: Rounds to a whole number. Give at most one of this key and the next two
    desimal: Rounds half up to this many places, at most 12
    bulat_seperti: Rounds to a whole number, but to the sen if one of these values or lists has sen
    bila_pembagi_nol: Only `0`. A division by zero then gives 0 instead of a blank
    tanpa_akhir_pekan: Added working days skip only Saturday and Sunday. Holidays still count, so `pbj check` warns of it in an office's file
    tahun: The year of a date
    satuan: The unit of a quantity
    kalimat: Text with values in it
    pakai: The first value that is present
    menurut: A look-up by one value
    tabel: A decision table
    saring: The rows that pass a test
    urut: The rows in order, with ranks
    jumlah: The sum of a column
    banyak: The number of rows
    kelompok: One row for each value of a column
    ambil: One cell
    gabung: A column's lists or texts, joined
    baris: Rows that are written out
    setiap: The rows with computed columns added

wording.Year:
  title: tahun
  keys:
    dari: The date

wording.Unit:
  title: satuan
  keys:
    dari: The quantity; `3 unit` gives `unit`

wording.Worded:
  title: kalimat
  keys:
    bunyi: Text such as `"{nomor} tanggal {tanggal}"`. The result is absent if one of its values is. A value alone keeps its type

wording.First:
  title: pakai
  keys:
    yang_ada: The values to try, in order

wording.Looked:
  title: menurut
  keys:
    nilai: The value to look up
    isi: Results by exact value, ignoring case
    sejak: Otherwise, results by starting date or number. The latest start that the value has reached wins
    lain: The result if nothing matches, or if the value is optional and absent

decision_table.DecisionTable:
  title: tabel
  about: "[Decision tables](../reference/templates.md#decision-tables) explains missing values and guesses."
  keys:
    baris: The rows. The first that holds gives the result; if none does, the result is absent
    semua: Lists every row that holds instead. A single `maka` becomes the column `nilai`

decision_table.TableRow:
  title: Table row
  keys:
    bila: Conditions by the name of a value. All must hold, so a row without any always does
    maka: The result, or its named columns, which must be the same in every row. Text may hold `{name}`
    menduga: By name, the value that the result assumes for a field while it is empty

decision_table.Condition:
  title: Condition
  about: A bare value or list is short for `sama`. Every key that is given must hold. The first three ignore case.
  keys:
    sama: The value is one of these
    selain: It is none of these
    kata: It contains one of these whole words or phrases
    awalan: It has a dotted code with one of these prefixes, ignoring leading zeros
    sejak: It is on or after this date
    sebelum: It is before this date
    sampai: It is at most this
    di_atas: It is above this
    ada: If given, yes means that it is present, and no that it is missing
    bukan: It differs from this other value
    seperti: It equals this other value, ignoring case and spacing
    toleransi: The largest difference that `bukan` ignores

tables.Picked:
  title: saring
  about: Give exactly one of the last five keys.
  keys:
    dari: The list
    kolom: The column to test
    ada: Keeps the rows where it is filled
    kosong: Keeps those where it is empty
    sama: Keeps those where it is exactly one of these. A row that lacks a required value there is left out, as a [guess](../paper-life.md#guesses)
    selain: Keeps those where it is empty or none of these
    seperti: Keeps those where it equals this value, ignoring case and spacing

tables.Ordered:
  title: urut
  about: Each row gets the column `peringkat`. Tied rows have no rank, and no row has one while a value is missing.
  keys:
    dari: The list
    kolom: The numeric column to sort by
    tertinggi: Puts the highest first instead of the lowest

tables.Summed:
  title: jumlah
  keys:
    dari: The list
    kolom: The numeric column to add up

tables.Counted:
  title: banyak
  keys:
    dari: The list

tables.Grouped:
  title: kelompok
  keys:
    dari: The list
    menurut: The column to group by. Each group has its value as `nama`, and its number of rows as `banyak`
    jumlah: For each further column of a group, the column to add up

tables.Taken:
  title: ambil
  keys:
    dari: The list
    kolom: The column
    ke: The row, from 1; by default the last. Without such a row the result is absent
    bila: A column that must be yes in that row

tables.Joined:
  title: gabung
  keys:
    dari: The list
    kolom: The column whose lists become one list
    pemisah: Joins the column's values into one text instead, with this and a space between them

wording.Listed:
  title: baris
  keys:
    isi: Each item is a row of texts, which may hold `{name}`, or the name of a record or list whose rows are added

derived.Each:
  title: setiap
  keys:
    dari: The list
    turunan: The columns to add. They read the row's own columns too
    dengan: By a name for it, another list whose row at the same position they can read, unless the first column of `turunan` was typed differently. If `dari` was not typed, it gets as many rows as the longest of these
    bila_ada: There are no rows while this value is missing
