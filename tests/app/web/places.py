"""Places of a package that tests fill in, with or without a browser."""

from fnmatch import fnmatchcase

KIND = "isian.belanja.jenis"


def find_value(values, place):
    return next((text for pattern, text in values.items() if fnmatchcase(place, pattern.replace("[", "[[]"))), None)
