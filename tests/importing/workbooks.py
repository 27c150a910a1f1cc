"""Made-up workbooks in the layouts that offices use."""

from io import BytesIO

from openpyxl import Workbook

HEADINGS = ["No", "Uraian", "Satuan", "Volume", "Harga Satuan", "Jumlah Harga"]
SHORT_HEADINGS = ["No", "Uraian", None, None, None, "Jumlah Harga"]


class Hidden(list):
    """A row that its author has hidden."""


def item(number, name, unit, volume, price):
    return [number, name, unit, volume, price, (volume or 0) * price]


def total(label, amount):
    return [None, label, None, None, None, amount]


def close(net):
    """Return the rows that add PPN to a sum, and round it."""
    gross = net * 111 // 100
    return [
        total("Jumlah", net),
        total("PPN 11%", gross - net),
        total("Total", gross),
        total("Dibulatkan", gross // 10_000 * 10_000),
    ]


def write_workbook(**sheets):
    book = Workbook()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for line, row in enumerate(rows, 1):
            sheet.append(list(row))
            sheet.row_dimensions[line].hidden = isinstance(row, Hidden)
    book.save(file := BytesIO())
    return file.getvalue()


def write_text(rows):
    return "\n".join("\t".join("" if cell is None else str(cell) for cell in row) for row in rows)


EARTH = [
    ["I", "Pekerjaan Tanah"],
    item(1, "Galian parit", "m3", 20, 90_000),
    item(2, "Urugan sirtu", "m3", 10, 220_000),
]
FENCE = [["II", "Pekerjaan Pagar"], item(1, "Tiang beton", "bh", 30, 335_000), item(2, "Kawat duri", "m", 400, 15_000)]
ITEMS = [*EARTH, total("JUMLAH", 4_000_000), *FENCE, total("JUMLAH", 16_050_000)]
NAMES = ["Galian parit", "Urugan sirtu", "Tiang beton", "Kawat duri"]
NET = 20_050_000
SUMMARY = [item("I", "Pekerjaan Tanah", "paket", 1, 4_000_000), item("II", "Pekerjaan Pagar", "paket", 1, 16_050_000)]
BARE_SUMMARY = [[*row[:2], None, None, None, row[5]] for row in SUMMARY]
OUTDATED = [SUMMARY[0], item("II", "Pekerjaan Pagar", "paket", 1, 14_000_000)]
SCHEDULE = [
    [*HEADINGS, "Bobot", "Minggu ke"],
    [*OUTDATED[0], 22, 1],
    [*OUTDATED[1], 78, 2],
    total("JUMLAH", 18_000_000),
]
NOTES = [[None, f"Keterangan ke-{line}"] for line in range(40)]
UNUSED = [Hidden(item(3, "Bongkar aspal", "m2", None, 48_000)), Hidden(item(4, "Sewa pompa", "Ls", None, 5_000_000))]
DETAILS = [HEADINGS, *ITEMS]
RECAP = [["REKAPITULASI"], HEADINGS, *SUMMARY, *close(NET)]
SHORT_RECAP = [["REKAPITULASI"], SHORT_HEADINGS, *BARE_SUMMARY, *close(NET)]
WEEKS = [
    [*HEADINGS, "Bobot", "Minggu 1", "Minggu 2"],
    *([*item(row[0], row[1], row[2], 2 * row[3], row[4]), 25, 10, 15] for row in ITEMS if len(row) > 2 and row[3]),
    total("JUMLAH", 2 * NET),
]
ANALYSIS = [HEADINGS, item(1, "Pekerja", "OH", 2, 45_000), total("Jumlah", 90_000)]
ANALYSIS += [HEADINGS, item(1, "Sirtu", "m3", 2, 110_000), total("Jumlah", 220_000)]
SWITCHED_OFF = [
    Hidden(["III", "Pekerjaan Atap"]),
    Hidden([1, "Genteng", "m2", 50, 80_000, None]),
    Hidden(total("JUMLAH", 0)),
]
LAYOUTS = {
    "summary above": {"RAB": [*RECAP, [], ["RENCANA ANGGARAN BIAYA"], *DETAILS]},
    "summary above, and a total below": {"RAB": [*RECAP, *DETAILS, *close(NET)]},
    "summary under the only headings": {"RAB": [*RECAP, *ITEMS]},
    "summary without tax": {"RAB": [HEADINGS, *SUMMARY, total("Jumlah", NET), *DETAILS]},
    "summary of one row": {"RAB": [HEADINGS, item(1, "Pagar kantor", "paket", 1, NET), *close(NET), *DETAILS]},
    "summary a page above": {"RAB": [*SHORT_RECAP, *NOTES, *DETAILS]},
    "summary that counts units": {
        "RAB": [HEADINGS, SUMMARY[0], item("II", "Pekerjaan Pagar", "sisi", 2, 8_025_000), *close(NET), *DETAILS]
    },
    "summary with a switched-off row": {
        "RAB": [*RECAP[:4], Hidden(item("III", "Pekerjaan Atap", "paket", 1, 0)), *close(NET), *DETAILS, *SWITCHED_OFF]
    },
    "summary without a total": {"RAB": [HEADINGS, *SUMMARY, *DETAILS, *close(NET)]},
    "summary below": {"RAB": [*DETAILS, *RECAP]},
    "short summary below": {"RAB": [*DETAILS, *SHORT_RECAP]},
    "details on two pages": {"RAB": [*RECAP, HEADINGS, *ITEMS[:4], ["RENCANA ANGGARAN BIAYA"], HEADINGS, *ITEMS[4:]]},
    "summary on another sheet": {"Rekap": RECAP, "RAB": DETAILS},
    "outdated schedule": {"RAB": [*SHORT_RECAP, *NOTES, *DETAILS], "JADWAL": SCHEDULE},
    "schedule first": {"JADWAL": SCHEDULE, "Rekap": SHORT_RECAP, "RAB": DETAILS},
    "schedule below": {"RAB": [*RECAP, *DETAILS, *SCHEDULE]},
    "larger schedule of the items": {"JADWAL": WEEKS, "RAB": [*RECAP, *DETAILS]},
    "price analysis below": {"RAB": [*DETAILS, *close(NET), *ANALYSIS]},
    "unused rows": {"RAB": [HEADINGS, *EARTH, *UNUSED, *ITEMS[3:], total("TOTAL", NET)]},
    "visible unused rows": {"RAB": [HEADINGS, *EARTH, *map(list, UNUSED), *FENCE, *close(NET)]},
    "switched-off section": {"RAB": [*DETAILS, *SWITCHED_OFF, *close(NET)]},
    "unused rows, judged by the summary": {"RAB": [*RECAP, HEADINGS, *EARTH, *UNUSED, *FENCE, *SWITCHED_OFF]},
    "only a rounded total": {"RAB": [HEADINGS, *EARTH, *UNUSED, *FENCE, *close(NET)[1::2]]},
}
