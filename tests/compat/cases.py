"""Cases for calls in the form of the first release."""

from attrs import evolve


def remove_numbers(case):
    parts = case.to_dict()["isian"]
    return evolve(
        case, isian={name: {key: part[key] for key in part if key != "nomor"} for name, part in parts.items()}
    )
