"""Layers: files that say where a regulation departs from the one beneath, and what that changes there."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import date, timedelta
from functools import lru_cache
from pathlib import Path
from typing import Any, Final

from attrs import field, frozen

from pbj_rules.engine.regulation.citations import WORDS, Basis, Ended, Override, Passage, Validity
from pbj_rules.engine.regulation.differences import RULES, Differences, fields_of
from pbj_rules.engine.regulation.files import TEXT_NAME, unread_files
from pbj_rules.engine.regulation.known import ID
from pbj_rules.engine.regulation.laws import Law, read_law
from pbj_rules.engine.regulation.overlaying import CITED, Overlay
from pbj_rules.engine.regulation.points import CHANGES, Points, Standing
from pbj_rules.errors import InputError, Problem, RuleError
from pbj_rules.inputs import Node
from pbj_rules.inputs.declarations import Made, inline, key
from pbj_rules.inputs.formats import old_folder, read_versioned
from pbj_rules.inputs.shapes import Day, Flag, ListOf, Place, Record, Shape, TupleOf, nearest, read_shape
from pbj_rules.runtime.cache import make_key, pin
from pbj_rules.runtime.resources import LAYER_NAME, is_file, list_files

__all__ = [
    "LAYER_FILE",
    "Layers",
    "base_of",
    "list_layer_changes",
    "read_layer",
    "read_layers",
    "succession",
]


@frozen(kw_only=True)
class Start:
    """The first day on which a layer is in force; its end follows from the next."""

    sejak: date = key(Day(), "hari pertama")
    menurut: Passage = key(Made(Passage), "pasal naskah lapisan ini yang menetapkannya")


@frozen(kw_only=True)
class Point:
    """A point of a layer: its words, and what it changes in the rule files, in their own shape."""

    override: Override = inline(Override)
    ubah: Node | None = key(Differences(RULES), "yang berubah dalam berkas aturan: hanya yang berbeda", None)


@frozen(kw_only=True)
class Topic:
    """Any other rule file in the folder of a layer: more of its points, read after it in the order of names."""

    dicabut: tuple[Ended, ...] = key(TupleOf(Made(Ended)), "pokok lapisan di bawahnya yang berakhir", ())
    pengecualian: tuple[Node, ...] = key(
        TupleOf(Differences(Made(Point).record.fields)),
        "pokok yang diatur berbeda; dari yang ada di bawahnya hanya bedanya",
        (),
    )


@frozen(kw_only=True)
class Layer(Topic):
    """The file of a layer, which stands in a folder of the layer's name.

    ``pengecualian``: the points as they are written: one that a layer beneath has holds only what differs.
    """

    id: str = key(ID)
    judul: str = key(WORDS)
    sebutan: str = key(WORDS, "hukum itu sebagaimana orang menyebutnya, mis. Perpres 46/2025")
    dasar: str = key(ID, "folder peraturan, atau lapisan, yang dilapisi")
    pedoman: bool = key(Flag(), "ya bila ini pedoman pelaksanaan dari Perpres di bawahnya", False)
    berlaku: Start = key(Made(Start))


LAYER_FILE: Final = Made(Layer, "Satu lapisan di atas peraturan lain")
TOPIC_FILE: Final = Made(Topic, "Pokok-pokok lain suatu lapisan")


@frozen
class Layers:
    """The folder of the regulation at the bottom, and the layers over it, the lowest first.

    ``berlaku``: when the uppermost is in force. ``standing`` and ``ended``: the points that hold under it, and those
    that do not any more. ``changes``: what each layer changes in the rule files, by the id of its point.
    ``laws``: the texts that they quote.
    """

    base: Path
    layers: tuple[Layer, ...] = ()
    berlaku: tuple[Validity, ...] = ()
    standing: Mapping[str, Standing] = field(factory=dict)
    ended: Mapping[str, Ended] = field(factory=dict)
    changes: tuple[Mapping[str, Place], ...] = ()
    laws: tuple[Law, ...] = ()

    @property
    def top(self) -> Layer | None:
        """The uppermost layer; None for a regulation without layers."""
        return self.layers[-1] if self.layers else None

    @property
    def law(self) -> str:
        """The uppermost that is no guideline: what results name."""
        return next((layer.id for layer in reversed(self.layers) if not layer.pedoman), self.base.name)

    @property
    def folders(self) -> tuple[Path, ...]:
        """The folder of each layer."""
        return tuple(self.base.parent / layer.id for layer in self.layers)

    def lay(self, overlay: Overlay) -> dict[str, Override]:
        """Lays what each layer changes over the rule files, each thing cited from the point that wrote it.

        Returns the point that took out each name which is gone.
        """
        gone: dict[str, Override] = {}
        for changes in self.changes:
            overlay.changed.clear()  # a later law may change again what an earlier one did
            for name, change in changes.items():
                override = self.standing[name].override
                cited = _cited(change.written, Record(RULES), override)
                overlay.lay(Place(change.file, change.problems, change.path, change.line, None, cited))
                gone |= {taken_out: override for taken_out in overlay.gone if taken_out not in gone}
        return gone


def read_layers(directory: Path) -> Layers:
    """The layers whose uppermost stands in ``directory``; none where the folder holds a whole regulation.

    Raises RuleError with everything that is wrong with the files of the layers, or with what they quote.
    """
    directory = _named(directory)
    found: list[tuple[Layer, Place]] = []
    seen: set[Path] = set()
    while is_file(path := directory / LAYER_NAME):
        layer, place = _read(path)
        found.insert(0, (layer, place))
        seen.add(directory)
        beneath = directory.parent / layer.dasar
        if beneath in seen:
            message = "lapisan ini berlapis pada dirinya sendiri"
            raise RuleError([place.at("dasar").problem(message, "peraturan lain")])
        if not beneath.is_dir():
            remedy = nearest(beneath.name, (each.name for each in directory.parent.iterdir() if each.is_dir()))
            message = f"folder `{beneath}` tidak ada"
            raise RuleError([place.at("dasar").problem(message, "folder di samping lapisan ini", remedy)])
        directory = beneath
    points = Points()
    for number, (layer, place) in enumerate(found):
        text = directory.parent / layer.id / TEXT_NAME
        points.add(
            read_law(text, layer.id, layer.sebutan, layer.pedoman), place, layer.dicabut, len(layer.pengecualian)
        )
        for topic, at in _read_topics(text.parent):
            points.extend(at, topic.dicabut, len(topic.pengecualian))
        points.article(layer.berlaku.menurut, place.at("berlaku", "menurut"), number)
    standing = points.standing()
    if points.problems:
        raise RuleError(points.problems)
    return Layers(
        directory,
        tuple(layer for layer, _ in found),
        tuple(_validity(layer, directory.parent) for layer, _ in found[-1:]),
        standing,
        points.ended,
        tuple(points.changes),
        tuple(points.laws),
    )


def base_of(directory: Path) -> Path:
    """The folder of the regulation at the bottom of the layers whose uppermost stands in ``directory``."""
    directory = _named(directory)
    while is_file(directory / LAYER_NAME):
        directory = directory.parent / read_layer(directory).dasar
    return directory


def _named(directory: Path) -> Path:
    """The folder by its name, also where it is named by where it is: what it lies on stands beside it."""
    return directory.resolve() if directory.name in ("", "..") else directory


def read_layer(directory: Path) -> Layer:
    """What the file of a layer says. Raises RuleError where it does not have its shape."""
    return _read(directory / LAYER_NAME)[0]


def succession(folders: Mapping[str, Path]) -> Iterator[tuple[str, str]]:
    """The layers among folders, each beneath the one before it, after the day of their beginning.

    Last comes what they all lie on.
    """
    layers = {name: read_layer(folder) for name, folder in folders.items() if is_file(folder / LAYER_NAME)}
    over = {layer.dasar: name for name, layer in layers.items()}
    chain = [name for name in over if name not in layers][:1]
    while chain and chain[-1] in over:
        chain.append(over[chain[-1]])
    for name in reversed(chain):
        yield (layers[name].berlaku.sejak if name in layers else date.min).isoformat(), name


def list_layer_changes(base: Path) -> Iterator[Node]:
    """Yield what each point of the layers beside a regulation changes."""
    for path in list_files(_named(base).parent, f"*/{LAYER_NAME}"):
        with suppress(RuleError):  # a broken layer stops only who chooses it
            points = [
                point.value for file, _ in (_read(path), *_read_topics(path.parent)) for point in file.pengecualian
            ]
            yield from (one[CHANGES] for one in points if CHANGES in one and isinstance(one[CHANGES].value, dict))


def _read_topics(folder: Path) -> Iterator[tuple[Topic, Place]]:
    for path in (one for one in list_files(folder, "*.yaml") if one.name != LAYER_NAME):
        node, topic, problems = _shaped(path, make_key([path]))
        if problems:
            raise RuleError(problems)
        yield topic, Place(str(path), [], line=node.line, node=node)


def _read(path: Path) -> tuple[Layer, Place]:
    node, layer, problems = _shaped(path, make_key([path]))
    problems = [*problems, *unread_files(path.parent, [one.name for one in list_files(path.parent, "*.yaml")])]
    if problems:
        raise RuleError(problems)
    place = Place(str(path), [], line=node.line, node=node)
    if layer.id != path.parent.name:
        message = f"id lapisan `{layer.id}` lain dari nama foldernya"
        raise RuleError([place.at("id").problem(message, f"`{path.parent.name}`, atau nama folder yang sama")])
    return layer, place


@lru_cache(maxsize=128)
def _shaped(path: Path, key: str) -> tuple[Node, Any, list[Problem]]:
    """A file, parsed once for each content: each layer looks at those beneath and over it."""
    try:
        with pin(key):
            node = read_versioned(path, "aturan")
    except InputError as error:
        raise RuleError(error.problems) from error
    if isinstance(node.value, dict) and "naskah" in node.value and "sebutan" not in node.value:
        raise RuleError([old_folder(path.parent, "aturan")])
    return node, *read_shape(LAYER_FILE if path.name == LAYER_NAME else TOPIC_FILE, node, str(path))


def _validity(layer: Layer, home: Path) -> Validity:
    """When a layer is in force: until the day before that of the next law over it."""
    following = _following(layer.id, home)
    return Validity(
        regulasi=layer.id,
        sejak=layer.berlaku.sejak,
        menurut=f"{layer.berlaku.menurut.tempat} {layer.sebutan}",
        sampai=following.berlaku.sejak - timedelta(days=1) if following is not None else None,
        pengganti=following.id if following is not None else "",
    )


def _following(name: str, home: Path) -> Layer | None:
    """The next law over a layer, if there is one; a guideline carries out the law beneath and does not end it."""
    for path in list_files(home, f"*/{LAYER_NAME}"):
        with suppress(RuleError):  # a broken layer stops only who chooses it
            layer, _ = _read(path)
            if layer.dasar == name:
                return _following(layer.id, home) if layer.pedoman else layer
    return None


def _cited(node: Node, shape: Shape, override: Override) -> Node:
    """A change in which every rule rests on the override: its basis, its words, its reading."""
    if isinstance(shape, ListOf) and isinstance(node.value, list):
        items = [_cited(item, shape.item, override) for item in node.value]
        return Node(items, node.line, file=node.file)
    fields = fields_of(shape)
    if not fields or not isinstance(node.value, dict):
        return node
    parts = {
        name: _cited(child, fields[name].shape, override) if name in fields else child
        for name, child in node.value.items()
    }
    if "sumber" in fields and "hapus" not in parts:
        said = _citation(node, override)
        parts = {name: child for name, child in parts.items() if name not in CITED}
        parts |= {name: _written(value, node) for name, value in said.items()}
    return Node(parts, node.line, node.key_lines, node.file)


def _citation(change: Node, override: Override) -> Mapping[str, Any]:
    own = {name: change.value[name].plain() for name in CITED if name in change.value}
    basis = own.get("dasar", override.dasar.value)
    is_read = basis == Basis.INTERPRETATION.value
    cited = {
        "dasar": basis,
        "kutipan": own.get("kutipan", override.menurut[0].kutipan),
        "anomali": own.get("anomali", list(override.anomali)) if is_read else [],
        "penjelasan": own.get("penjelasan", override.isi),
        "sumber": override.id,
    }
    return {name: said for name, said in cited.items() if said}


def _written(value: Any, at: Node) -> Node:
    """A value as a node that stands where its change does."""
    if isinstance(value, list):
        return Node([_written(item, at) for item in value], at.line, file=at.file)
    return Node(value, at.line, file=at.file)
