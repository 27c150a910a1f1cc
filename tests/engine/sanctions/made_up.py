"""Made-up firms whose names overlap as real ones do, and the slips that people make in typing them."""

import re

FORMS = ("CV", "CV", "CV.", "PT", "PT.", "UD")
COMMON = [
    "Anugerah",
    "Karya",
    "Jaya",
    "Mandiri",
    "Abadi",
    "Sejahtera",
    "Putera",
    "Utama",
    "Berkah",
    "Bersama",
    "Sentosa",
    "Makmur",
    "Lestari",
    "Mitra",
    "Sumber",
    "Cahaya",
    "Prima",
    "Indah",
    "Agung",
    "Bangun",
    "Persada",
    "Konstruksi",
    "Teknik",
    "Mulia",
    "Rezeki",
    "Sinar",
    "Citra",
    "Borneo",
    "Perkasa",
    "Nusantara",
]
SYLLABLES = [
    "ba",
    "da",
    "ga",
    "ha",
    "ka",
    "la",
    "ma",
    "na",
    "ra",
    "sa",
    "ta",
    "wi",
    "di",
    "ri",
    "ni",
    "lu",
    "mu",
    "su",
    "ran",
    "tan",
    "lin",
    "dar",
]
OFFICES = ("731", "732", "733", "735", "735", "735", "711", "721")
LETTERS = "abdeghiklmnoprstu"


def make_firm(generator):
    """Return a firm of two or three words. Two in three have a word of their own."""
    words = generator.sample(COMMON, generator.choice((2, 3)))
    if generator.random() < 2 / 3:
        words[0] = "".join(generator.choices(SYLLABLES, k=3)).title()
    digits = f"{generator.choice((1, 2, 3, 31, 66, 72, 80, 93)):02}{generator.randrange(10**7):07}"
    npwp = write_npwp(f"{digits}{generator.choice(OFFICES)}000")
    return {"nama": " ".join((generator.choice(FORMS), *words)), "npwp": npwp}


def write_npwp(digits):
    return f"{digits[:2]}.{digits[2:5]}.{digits[5:8]}.{digits[8]}-{digits[9:12]}.{digits[12:]}"


def hide(npwp):
    """Return a number as the national list shows it."""
    return f"**.***.{npwp[7:10]}.*-*{npwp[14:16]}.***"


def slip_name(firm, generator):
    form, *words = firm["nama"].split()
    at = generator.randrange(len(words))
    kind = generator.choice(("letter", "letter", "letter", "lost space", "swapped words", "lost word", "form"))
    if kind == "letter":
        words[at] = slip_sign(words[at], LETTERS, generator)
    elif kind == "lost space":
        words[:2] = ["".join(words[:2])]
    elif kind == "swapped words":
        words[:2] = words[1], words[0]
    elif kind == "lost word" and len(words) > 2:
        del words[at]
    else:
        form = generator.choice(("", "PT", "C.V."))
    return {**firm, "nama": " ".join((form, *words)).strip()}


def slip_number(firm, generator):
    return {**firm, "npwp": write_npwp(slip_sign(re.sub(r"\D", "", firm["npwp"]), "0123456789", generator))}


def slip_sign(text, signs, generator):
    """Return a text with a wrong, lost, extra or doubled sign, or with two neighbours swapped."""
    at = generator.randrange(len(text) - 1)
    before, sign, after = text[:at], text[at], text[at + 1 :]
    other = generator.choice(signs)
    slipped = (other + after, after, other + sign + after, sign + sign + after, after[0] + sign + after[1:])
    return before + generator.choice(slipped)
