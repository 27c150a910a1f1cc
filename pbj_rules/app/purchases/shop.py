"""The shop of a small purchase: what is remembered of it, and the doubts about what was typed instead."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final

from attrs import Factory, define

from pbj_rules.app.editor.parties import Parties
from pbj_rules.app.purchases.form import Form, Items
from pbj_rules.app.purchases.renamed_shops import RENAMED, describe_renames, read_owners, write_owners
from pbj_rules.documents.fields.levels import Level
from pbj_rules.documents.fields.places import find_entry
from pbj_rules.errors import Refusal
from pbj_rules.inputs.places import value_at, values_at_places
from pbj_rules.office.issuing.doubts import Doubt
from pbj_rules.office.issuing.renamed_suppliers import OF_THE_FIRM, is_same_name, parse_npwp
from pbj_rules.office.issuing.winner_details import list_sources
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.purchase_terms import load_definition
from pbj_rules.values.names import fold_name
from pbj_rules.values.parse import format_value

__all__ = ["KIND", "SHOP", "Shop"]

SHOP: Final = "toko"
KIND: Final = "paket.jenis"


@define
class Shop:
    """The shop that a form names.

    Attributes:
        owners: For the next form: for which shop its details were typed.
        last_answers: To the rules' questions at the last purchase there, as in `Form.known`.
    """

    office: OfficeParts
    parties: Parties
    form: Form
    items: Items
    doubts: list[Doubt] = Factory(list)
    owners: str = ""
    last_answers: dict[str, tuple[Any, str]] = Factory(dict)

    def recall(self) -> tuple[tuple[str, ...], dict[str, str]]:
        """Take over the one known shop of the typed name. Return the names to suggest, and its namesakes by key."""
        form, place = self.form, load_definition()["penyedia"]
        name, number = form.get_text(f"{place}.nama"), re.sub(r"\D", "", form.get_text(f"{place}.npwp"))
        found = list(self.parties.search(place))
        with Refusal():  # the field itself reports an unusable name
            found[:0] = self.parties.search(place, name) if name else ()
        same = {
            party.kunci: party.isi
            for party in found
            if name and fold_name(party.isi.get("nama", "")) == fold_name(name)
            if not number or re.sub(r"\D", "", party.isi.get("npwp", number)).lstrip("0") == number.lstrip("0")
        }
        key = next(iter(same)) if len(same) == 1 else form.get_text(SHOP)
        shop = same.get(key, {})
        if shop:
            self._recall_answers(self.parties.load_last_file(key))
        form.known |= {
            at: (value, "diingat")
            for at, value in values_at_places(shop, place)
            if find_entry(self.office.templates.fields, at)
        }
        namesakes = {key: firm.get("npwp") or firm.get("alamat") or firm["nama"] for key, firm in same.items()}
        return tuple(dict.fromkeys(party.isi["nama"] for party in found if "nama" in party.isi)), namesakes

    def _recall_answers(self, file: Mapping[str, Any]) -> None:
        """Take over what was answered at the last purchase from the shop, unless this one is of another kind."""
        kind = self.form.get_text(KIND) or self.form.known.get(KIND, ("",))[0]
        if kind not in ("", value_at(file, KIND)):
            return
        for place in load_definition()["diingat"]:
            value = value_at(file, place)
            is_answer = place.startswith("fakta.")
            if value is not None and not isinstance(value, list) and (not is_answer or self.has_same_items(file)):
                known = self.last_answers if is_answer else self.form.known
                known.setdefault(place, (value, "belanja terakhir di toko ini"))

    def has_same_items(self, file: Mapping[str, Any]) -> bool:
        """Return whether an earlier purchase had every item of this one."""
        column = load_definition()["butir"]["kolom"][0]
        earlier = {_fold(row.get(column) or "") for row in value_at(file, self.items.place) or ()}
        return bool(self.items.rows) and all(_fold(row.get(column) or "") in earlier for row in self.items.rows)

    def check(self, values: dict[str, Any]) -> None:
        """Add the doubts about what was typed. ``values``: those of the case, by place."""
        self._compare(values)
        self._check_npwp()
        self._check_rename()

    def _compare(self, values: dict[str, Any]) -> None:
        """Say what was typed otherwise than it is remembered. A typed account replaces the remembered one whole."""
        form, shop, changes = self.form, load_definition()["penyedia"], []
        for place, field in form.fields.items():
            if field.origin == "diingat" and place != f"{shop}.nama" and values.get(place) is not None:
                old, new = (format_value(field.kind, value) for value in (form.known[place][0], values[place]))
                simplify = parse_npwp if field.kind == "npwp" else _fold
                if simplify(old) != simplify(new):
                    changes.append(f"{field.title.rstrip('?')}: dahulu {old}, kini {new}")
        for name, source in self.office.templates.definitions.known.supplier.items():
            if (typed := form.fields.get(f"isian.{source}")) and typed.text:
                places = [known for known in form.known if known.startswith(f"{shop}.{name.partition('.')[0]}.")]
                parts = [str(form.known.pop(known)[0]) for known in places]
                values |= dict.fromkeys(places)
                if any(_fold(part) not in _fold(typed.text) for part in parts):
                    changes.append(f"{typed.title}: dahulu {', '.join(parts)}, kini {typed.text}")
        self.doubts += (
            Doubt(SHOP, f"Berbeda dari belanja sebelumnya: {change}", level=Level.NOTE) for change in changes
        )

    def _check_rename(self) -> None:
        form, shop = self.form, load_definition()["penyedia"]
        name = form.get_text(f"{shop}.nama")
        places = [f"{shop}.{detail}" for detail in ("npwp", *OF_THE_FIRM)]
        places += (f"isian.{source}" for _, source in list_sources(self.office.templates))
        owners = read_owners(form, name, [place for place in form.texts if place.startswith(tuple(places))])
        self.owners = write_owners(form, owners)
        self.doubts += (Doubt(RENAMED, text) for text in describe_renames(form, name, owners))

    def _check_npwp(self) -> None:
        """Ask about a typed NPWP that the office knows under another name, and tell of a namesake with another."""
        form, shop = self.form, load_definition()["penyedia"]
        name, typed = form.get_text(f"{shop}.nama"), form.get_text(f"{shop}.npwp")
        if not (name and (number := parse_npwp(typed))):
            return
        with Refusal():  # the fields themselves report what is unusable
            texts = dict.fromkeys((name, number.zfill(15), number.zfill(16)))
            known = [party.isi for text in texts for party in self.parties.search(shop, text)]
            owners = [firm["nama"] for firm in known if parse_npwp(firm.get("npwp")) == number]
            others = [firm["npwp"] for firm in known if "npwp" in firm and fold_name(firm["nama"]) == fold_name(name)]
            if fold_name(name) in map(fold_name, owners):
                return
            if owners and (others or not any(is_same_name(name, owner) for owner in owners)):
                text = f"NPWP {typed} dikenal sebagai milik “{owners[0]}”, bukan “{name}”. "
                text += "Kosongkan NPWP, PKP, dan rekeningnya untuk memakai data toko yang diingat"
                self.doubts.append(Doubt(SHOP, text))
            elif others:
                text = f"Berbeda dari belanja sebelumnya: NPWP “{name}” dahulu {others[0]}, kini {typed}"
                self.doubts.append(Doubt(SHOP, text, level=Level.NOTE))


def _fold(text: str) -> str:
    return re.sub(r"\W", "", text).casefold()
