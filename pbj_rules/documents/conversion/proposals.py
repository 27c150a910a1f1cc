"""Decides which field a mark certainly stands for, which mark it depends on, or why the user has to choose."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from difflib import get_close_matches
from typing import Final

from attrs import define, field

from pbj_rules.documents.conversion import context
from pbj_rules.documents.conversion.formats import read_picture
from pbj_rules.documents.conversion.marks import MASK, Occurrence
from pbj_rules.documents.conversion.vocabulary import (
    DATE_PARTS,
    FORMAT_WORDS,
    drop_attributes,
    fold,
    is_generic,
    is_ownerless,
    list_words,
    load_vocabulary,
    split_words,
)

__all__ = ["DATE_OF", "NUMERIC", "PART_OF", "WORDS_OF", "Proposal", "Proposer", "doubt_free_amounts"]

WORDS_OF, PART_OF, DATE_OF = "terbilang", "bagian-tanggal", "tanggal-naskah"
NUMERIC: Final = ("rupiah", "jumlah", "bilangan")
_SHOWN: Final = 5
_LEAST: Final = 0.4
_OWN: Final = ("nomor", "tanggal")
_Words = frozenset[str]


@define
class Proposal:
    """``chosen``: the certain field; else ``title`` and ``kind`` describe a new one. ``leader`` decides if set."""

    place: Occurrence
    title: str
    kind: str
    chosen: str = ""
    ranked: list[str] = field(factory=list)
    doubt: str = ""
    leader: Proposal | None = None
    relation: str = ""

    def follow(self, leader: Proposal, relation: str) -> None:
        above: Proposal | None = leader
        while above is not None and above is not self:
            above = above.leader
        if above is None:
            self.leader, self.relation, self.doubt = leader, relation, ""

    def ask(self, doubt: str) -> None:
        self.chosen, self.leader, self.relation, self.doubt = "", None, "", doubt


class Proposer:
    """``phrases``: the names of each field; ``kinds``: its type; ``title``: the letter's name, ending in its id.

    ``cautions``: for a field or its parent, why only the user may choose it.
    """

    def __init__(
        self,
        phrases: Mapping[str, Sequence[_Words]],
        kinds: Mapping[str, str],
        title: str,
        cautions: Mapping[str, str] | None = None,
    ) -> None:
        self._phrases, self._kinds, self._title, self._cautions = phrases, kinds, title, cautions or {}
        self._is_signed = False
        self._known = {word for several in phrases.values() for phrase in several for word in phrase}
        self._found: dict[str, Proposal] = {}

    def propose(self, places: Sequence[Occurrence]) -> dict[str, Proposal]:
        """Return a proposal for each mark, in reading order."""
        titles: Counter[str] = Counter()
        for place in places:
            if place.mark not in self._found:
                one = self._read(place)
                if is_ownerless(place.name) or place.record or place.is_fixed:
                    titles[one.title] += 1
                    one.title += f" ke {titles[one.title]}" if titles[one.title] > 1 else ""
                self._found[place.mark] = one
            self._verify_choice(self._found[place.mark], place)
            self._is_signed |= bool(context.find_date_part(place)) and context.is_signing_line(place)
        for group in self._group_dates(places):
            self._join_date(group)
        self._join_words(places)
        for place in places:
            one = self._found[place.mark]
            if self._may_spell_amount(one, place):
                one.ask(
                    "tanda dalam kurung sesudah jumlah uang biasanya terbilangnya; pilih jumlah itu, berbentuk kata"
                )
            elif one.chosen.rpartition(".")[2] == "nomor" and context.is_fragment(place):
                one.ask("tanda ini hanya sebagian dari sebuah nomor, sedangkan isian nomor memuat nomor lengkap")
            elif context.find_date_part(place) == "tanggal" and context.has_fixed_month(place):
                one.ask("bulan sesudah tanda ini diketik tetap, jadi tidak akan mengikuti tanggalnya")
            elif (scale := context.find_scale(place)) and self._may_be_number(one) and not one.leader:
                one.kind = "bilangan"
                one.ask(f"surat menulis angka ini dalam “{scale}”, sedangkan isian yang ada tercetak utuh")
        return self._found

    def _may_spell_amount(self, one: Proposal, place: Occurrence) -> bool:
        """As a free text, such a mark could name another amount than the figure before it."""
        figure = self._found.get(place.previous)
        if figure is None or one.leader or one.chosen or self._get_kind(figure) != "rupiah":
            return False
        return re.search(rf"{MASK}(?:,-|,00)?\s*\(\s*$", place.lead) is not None

    def _verify_choice(self, one: Proposal, place: Occurrence) -> None:
        """A mark has one value, so each of its places must agree with the choice."""
        root = one.chosen.partition(".")[0]
        if not root or one.leader:
            return
        others = load_vocabulary()["pemilik_lain"].get(root, ())
        if root in self._cautions:
            one.ask(self._cautions[root])
        elif said := set(split_words(context.read_sentence(place))).intersection(others):
            one.ask(f"kata “{min(said)}” dalam kalimat yang memuat tanda ini dapat menunjuk pihak lain")

    def _read(self, place: Occurrence) -> Proposal:
        one, words = _propose_field(place), fold(place.name)
        if place.is_fixed:
            one.ask("tanda dalam WordArt atau tanda air tidak dapat diisi; hapus, atau ganti dengan kotak teks di Word")
            return one
        exact = self._find_exact(words) or ([] if context.is_count(place) else self._find_exact(_date_whole(words)))
        one.ranked = list(dict.fromkeys([*exact, *self._rank(words)]))[:_SHOWN]
        if place.record:
            one.ask("surat massal ini memuat beberapa baris data (NEXT), dan tiap baris mempunyai nilainya sendiri")
        elif "@" in dict(place.switches) and not read_picture(place):
            one.kind = "teks"
            one.ask("formatnya memuat jam atau tanda lain yang bukan bagian tanggal")
        elif place.is_automatic:
            one.chosen = "tanggal"
        elif context.is_count(place) and not (exact and self._kinds[exact[0]] in NUMERIC):
            one.kind, one.title = "bilangan", " ".join(dict.fromkeys(["jumlah", *list_words(place.name)]))
            one.ask("satuan sesudahnya menunjukkan lamanya waktu, bukan bagian tanggal")
        elif is_generic(place.name):
            self._read_generic(one, words)
        elif " ".join(split_words(place.name)) in load_vocabulary()["abaikan"]["tanda"]:
            one.ask("nama tanda ini dapat berarti beberapa isian")
        elif sum(self._kinds[name] == "rupiah" for name in exact) > 1:
            one.kind = "rupiah"
            one.ask("beberapa jumlah uang bernama demikian")
        else:
            one.chosen = exact[0] if exact else self._find_own(_date_whole(words))
            self._verify_name(one, _date_whole(words))
            if is_ownerless(place.name):
                _verify_owner(one)
            if one.chosen and context.follows_rp(place.lead) and self._kinds[one.chosen] not in NUMERIC:
                one.ask("tanda ini mengikuti “Rp”, tetapi isian yang bernama demikian bukan jumlah uang")
        one.ranked = list(dict.fromkeys(filter(None, [one.chosen, *one.ranked])))[:_SHOWN]
        return one

    def _verify_name(self, one: Proposal, words: _Words) -> None:
        """Other programs name marks after their own papers, so the place of a number or date must agree."""
        place, label = one.place, context.find_label(one.place)
        previous, cited = self._found.get(place.previous), set(label) - {"surat", "ba", *_OWN}
        if said := set(label).intersection(load_vocabulary()["ragu"].get(one.chosen, ())):
            one.ask(f"kata “{min(said)}” sebelumnya menunjuk isian yang lain daripada nama tanda ini")
        is_titled = not {"surat", "ba"}.isdisjoint(label) and label[-1] == "nomor"
        is_own = context.is_heading_number(place) if "nomor" in words else context.is_dateline(place)
        if len(own := words.intersection(_OWN)) != 1 or one.chosen in _OWN:
            return
        if is_own and not (own == {"nomor"} and any(other.chosen == "nomor" for other in self._found.values())):
            one.ranked.insert(0, *own)
            one.ask(f"tanda ini berada di tempat {min(own)} surat ini sendiri, tetapi namanya menyebut yang lain")
        elif previous and context.dates_number(place) and fold(previous.place.name) ^ words == set(_OWN):
            if previous.chosen or previous.doubt or not one.chosen:
                one.follow(previous, DATE_OF)
        elif one.chosen and is_titled and cited and cited.isdisjoint(words.union(*self._phrases[one.chosen])):
            one.ask("nama tanda ini tidak sama dengan naskah yang disebut sebelumnya")

    def _read_generic(self, one: Proposal, words: _Words) -> None:
        place, label = one.place, context.find_label(one.place)
        subject = _date_whole(words) - {"surat"}
        previous = self._found.get(place.previous)
        is_dated = subject == {"tanggal"} and context.dates_number(place)
        if previous and is_dated and "nomor" in fold(previous.place.name):
            one.follow(previous, DATE_OF)
            return
        if subject == {"tanggal"} and context.is_dateline(place):
            if context.is_signing_line(place) and (self._is_signed or context.is_countersigned(place)):
                one.ask("baris kota dan tanggal ini dapat diisi pihak lain, pada hari yang bukan tanggal surat ini")
                return
            one.chosen = "tanggal"
        elif words & set(label) and not is_generic(" ".join(label)):
            # The noun comes first, so what stands before "Tahun Anggaran" does not change it.
            last = max(at for at, word in enumerate(label) if word in words - {"surat"} or at == 0)
            readings = [frozenset(label) | words - {"surat"}, frozenset(label[last:]) | words - {"surat"}]
            readings += [_date_whole(readings[0]), _date_whole(readings[0]) - {"surat"}]
            names = (name for said in readings if not is_generic(" ".join(said)) for name in self._find_exact(said))
            if label[-1] in words:  # only a paper is named before its noun: "SPK tanggal", not "mulai tanggal"
                names = (name for name in names if name.rpartition(".")[2] in _OWN)
            one.chosen = next(names, "") or self._find_own(_date_whole(readings[0]))
            owners = fold(drop_attributes(context.read_sentence(place)))
            matched = [said for said in readings if said in self._phrases.get(one.chosen, ())]
            if matched and one.chosen not in _OWN and all(is_generic(" ".join(said & owners)) for said in matched):
                _verify_owner(one)
        elif "surat" in words and len(subject) == 1 and subject.issubset(_OWN) and not context.is_cited(place):
            in_line = previous if MASK in place.lead.rpartition("\n")[2] else None
            if not (in_line and "nomor" in fold(in_line.place.name) and in_line.chosen != "nomor"):
                (one.chosen,) = subject
        elif subject == {"nomor"} and context.is_heading_number(place):
            above = fold(place.lead.rpartition("\n")[0].rstrip().rpartition("\n")[2]) | subject
            is_other = not is_generic(" ".join(above)) and self._find_exact(above) and not self._find_own(above)
            if not is_other and all(other.chosen != "nomor" for other in self._found.values()):
                one.chosen = "nomor"
        if not (one.chosen or one.doubt):
            whose = "naskah atau peristiwa yang mana" if subject & set(_OWN) else "siapa atau apa yang dimaksud"
            one.ask(f"tanda ini umum, dan kata di sekitarnya tidak memastikan {whose}")

    def _find_exact(self, words: _Words) -> list[str]:
        return [name for name, several in self._phrases.items() if words and words in several]

    def _find_own(self, words: _Words) -> str:
        """An invitation to a meeting is the "undangan" of [nomor undangan], but not the "rapat" of [tanggal rapat]."""
        title, paper = [word for word in list_words(self._title) if word != "surat"], self._title.rpartition(" ")[2]
        own, rest = words.intersection(_OWN), words.difference(_OWN, {"surat"})
        is_named = rest == fold(paper) or (rest.issubset(title) and not rest.isdisjoint(title[:1]))
        return next(iter(own)) if len(own) == 1 and rest and is_named else ""

    def _rank(self, words: _Words) -> list[str]:
        known = self._known
        spelled = {one if one in known else next(iter(get_close_matches(one, known, 1, 0.8)), one) for one in words}
        readings = (spelled, _date_whole(words))
        scores = {
            name: max(2 * len(one & phrase) / (len(one) + len(phrase) or 1) for phrase in several for one in readings)
            for name, several in self._phrases.items()
        }
        return sorted((name for name in scores if scores[name] >= _LEAST), key=lambda name: -scores[name])

    def _group_dates(self, places: Sequence[Occurrence]) -> list[list[Proposal]]:
        groups: list[list[Proposal]] = []
        part = last = ""
        for place in places:
            one = self._found[place.mark]
            if not (own := context.find_date_part(place)) or self._kinds.get(one.chosen, "tanggal") != "tanggal":
                is_spelled = not own and context.is_words(place) and context.follows_figure(place, across_lines=False)
                part, last = (part, place.mark) if is_spelled else ("", "")
                continue
            if not (part and place.previous == last and context.continues_date(part, place)):
                groups.append([])
            groups[-1].append(one)
            part, last = own, place.mark
        return [group for group in groups if len(group) > 1]

    def _join_date(self, group: list[Proposal]) -> None:
        """The part that says most about the date decides for all."""
        named = [one for one in group if not is_generic(one.place.name) or one.place.is_automatic]
        known = [one for one in group if one.chosen or one.leader]
        leader = (named or known or group)[0]
        sources = {one.chosen or _date_whole(fold(one.place.name)) for one in (*named, *known) if not one.leader}
        if len(sources) > 1:
            leader.ask("bagian-bagian tanggal ini menyebut sumber yang berbeda")
        leader.kind = "tanggal"
        for one in group:
            one.kind = "tanggal"
            one.follow(leader, PART_OF)

    def _join_words(self, places: Sequence[Occurrence]) -> None:
        following = {place.previous: place for place in places}
        figures: dict[str, list[Proposal | None]] = {}
        for place in places:
            if context.is_words(place) and not context.find_date_part(place) and not place.is_fixed:
                figures.setdefault(place.mark, []).append(self._find_figure(place, following.get(place.mark)))
        for mark, found in figures.items():
            one, beside = self._found[mark], {figure.place.mark: figure for figure in found if figure}
            beside.pop(mark, None)  # a merge field in figures, and again in words
            is_named = not is_generic(one.place.name)
            source = one.chosen or one.title
            others = [other for other in beside.values() if fold(other.place.name) != fold(one.place.name)]
            differs = any((other.chosen or other.title) != source for other in others)
            if is_named and (len(beside) != 1 or (one.chosen and differs)):
                if differs:
                    one.ask("nama terbilang ini tidak sama dengan nama angka di sebelahnya")
            elif beside:
                (figure,) = beside.values()
                if context.find_date_part(figure.place):
                    figure.kind = "tanggal"
                elif figure.kind not in NUMERIC:
                    figure.kind = "rupiah" if re.match(r"\s*rupiah", one.place.after, re.IGNORECASE) else "bilangan"
                one.follow(figure, WORDS_OF)
            elif not one.chosen:
                one.ask("tidak ada tanda angka tepat di sebelah terbilang ini")

    def _find_figure(self, place: Occurrence, following: Occurrence | None) -> Proposal | None:
        figure = self._found.get(place.previous)
        if figure is not None and not (context.is_words(figure.place) and figure.place.mark != place.mark):
            # Under a column of amounts, the words may be those of any of them.
            earlier = self._found.get(figure.place.previous)
            is_alone = self._get_kind(figure) == "rupiah" and not (earlier and self._get_kind(earlier) == "rupiah")
            if context.follows_figure(place, across_lines=is_alone) and self._may_be_number(figure):
                return figure
        if following and context.precedes_figure(following) and not context.is_words(following):
            return figure if self._may_be_number(figure := self._found[following.mark]) else None
        return None

    def _get_kind(self, one: Proposal) -> str:
        return self._kinds.get(one.chosen, one.kind)

    def _may_be_number(self, one: Proposal) -> bool:
        if part := context.find_date_part(one.place):
            return part in ("tanggal", "tahun") or self._get_kind(one) in NUMERIC
        return self._get_kind(one) in NUMERIC or not (one.chosen or fold(one.place.name) & {"nama", "nomor"})


def doubt_free_amounts(proposals: Iterable[Proposal]) -> None:
    """Ask about each amount that staff would type freely, beside the one that the program computes and checks."""
    for proposal in proposals:
        if proposal.leader or proposal.doubt:
            continue
        if context.is_words(proposal.place) and not context.find_date_part(proposal.place) and not proposal.chosen:
            proposal.ask("terbilang ini tidak mengikuti angka mana pun, jadi keduanya dapat berbeda")
        elif proposal.kind == "rupiah" and not proposal.chosen:
            proposal.ask("jumlah yang diketik sebagai isian baru tidak dicocokkan dengan hitungan naskah ini")


def _verify_owner(one: Proposal) -> None:
    """Keep the choice only if the sentence names the field's owner, and nothing else that could be one."""
    if not one.chosen or one.leader:
        return
    vocabulary = load_vocabulary()
    owners = vocabulary["pemilik"].get(one.chosen.partition(".")[0], ())
    said = fold(drop_attributes(context.read_sentence(one.place)))
    rest = said.difference(owners, vocabulary["konteks"]["umum"], vocabulary["konteks"]["netral"])
    if said.isdisjoint(owners) or not all(map(str.isdigit, rest)):
        one.ranked.insert(0, one.chosen)
        one.ask("tanda ini tidak menyebut milik siapa atau apa, dan kalimatnya tidak memastikannya")


def _date_whole(words: _Words) -> _Words:
    """[bulan SPK] is a part of [tanggal SPK]."""
    return words if words.isdisjoint(DATE_PARTS) else words.difference(DATE_PARTS) | {"tanggal"}


def _propose_field(place: Occurrence) -> Proposal:
    """Marks that differ only in format get one title, and so share one new field."""
    words = split_words(place.name)
    words = ["tanggal" if word == "tgl" else word for word in words if word not in FORMAT_WORDS] or words
    if words[:1] == ["hari"] and not {"kerja", "kalender"} & set(words):
        words = list(dict.fromkeys(["tanggal", *words[1:]]))
    switches = dict(place.switches)
    kind = next((kind for kind, hints in load_vocabulary()["tipe"].items() if set(words[:1]) & set(hints)), "teks")
    if context.follows_rp(place.lead) or "Rp" in switches.get("#", ""):
        kind = "rupiah"
    elif "@" in switches:
        kind = "tanggal"
    elif "#" in switches and kind == "teks":
        kind = "bilangan"
    return Proposal(place, " ".join(words)[:190].strip() or "isian", kind)
