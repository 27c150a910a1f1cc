"""Cases and profile edits that draw numbers from a unit's series."""

from tests.office.old_folders import CASE, load
from tests.store.letters import letter

HEALTH, REQUEST = "Dinas Kesehatan", "permohonan-pemilihan"
NAME, LETTERHEAD = (HEALTH, "Dinas Baru"), ("DINAS KESEHATAN", "DINAS BARU")


def edit_profile(folder, *pairs):
    text = (folder / "profil.yaml").read_text(encoding="utf-8")
    for old, new in pairs:
        assert old in text
        text = text.replace(old, new)
    (folder / "profil.yaml").write_text(text, encoding="utf-8")


def print_units(folder):
    """Make the numbers of requests and estimates tell units apart, so that each unit has series of its own."""
    edit_profile(folder, ("/HPS/", "/HPS/{unit}/"), ("/MOHON-PEMILIHAN/", "/MOHON-PEMILIHAN/{unit}/"))


def make_case(name, unit=HEALTH, number=None):
    case = load(CASE) | {"kasus": name}
    case["paket"] |= {"perangkat_daerah": unit, "alamat_perangkat_daerah": "Jalan Contoh"}
    del case["isian"][REQUEST]["nomor"]
    case["isian"][REQUEST] |= {"nomor": number} if number else {}
    return case


def issue(office, *case):
    return office.render(make_case(*case), only=[REQUEST], final=True)[0]


def take_next(office, *units, paper=REQUEST):
    """Number one paper for each unit as issuing does, without rendering it."""
    with office.store.numbering() as numbers:
        numbers.use_profile(office.profile)
        return [numbers.write(letter(f"k{len(numbers.given())}", paper=paper, office=unit), 2020) for unit in units]
