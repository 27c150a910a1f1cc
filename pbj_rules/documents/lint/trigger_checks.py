"""Finds the outcomes that trigger a paper and would print the words of another outcome, or none."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Final

from jinja2 import nodes

from pbj_rules.documents.fields.decision_table import DecisionTable
from pbj_rules.documents.fields.declared import PaperFields, key_of
from pbj_rules.documents.fields.template_folder import SHIPPED, TemplateFolder, name_of
from pbj_rules.documents.lint.linting import read_template
from pbj_rules.documents.lint.page_reading import read_page, read_source
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.templates.compiled import make_file_key
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError
from pbj_rules.documents.templates.opening import open_template
from pbj_rules.documents.templates.signposts import Signs
from pbj_rules.runtime import cache

Outcome = tuple[str, str]  # a decision's id and its value
_UNKNOWN: Final = object()


def list_borrowing(paper: str, templates: TemplateFolder) -> list[Outcome]:
    """Return the triggers of a paper that select no words of their own.

    Of an office, only those count that it added and does not name under ``melayani``.
    """
    declared = templates.fields.papers[paper]
    outcomes = _list_triggers(declared)
    doubted = [(name, value) for name, value in outcomes if value not in declared.serves.get(name, ())]
    shipped = _list_triggers(SHIPPED.fields.papers[paper]) if paper in SHIPPED.fields.papers else []
    if templates.own is not None:
        doubted = [outcome for outcome in doubted if outcome not in shipped]
    if len(outcomes) < 2 or not doubted or paper not in templates.files:
        return []
    files = templates.files[paper], *templates.blocks_of(templates.files[paper]).values()
    key = cache.make_key([b"pemicu", paper.encode(), templates.key, *map(make_file_key, files)])
    borrowing = cache.get_or_build(key, lambda: _find_borrowing(declared, templates, is_shipped=bool(shipped)))
    return [outcome for outcome in doubted if outcome in borrowing]


def describe_borrowing(paper: str, outcome: Outcome) -> tuple[str, str]:
    """Return what is wrong, and how to mend it."""
    decision, value = outcome
    message = f"hasil `{value}` dari keputusan `{decision}` memicu `{paper}`, tetapi tidak mempunyai kalimat sendiri"
    remedy = (
        f"dalam {paper}.docx, tambahkan cabang `keputusan.{key_of(decision)} == '{value}'` pada setiap `if` yang "
        "memilih kalimat atau penanda tangan menurut hasil; bila isinya sudah benar, sebut hasil itu di `melayani`"
    )
    return message, remedy


def _list_triggers(declared: PaperFields) -> list[Outcome]:
    triggers = declared.extra.triggers if declared.extra is not None else {}
    return [(decision, value) for decision, values in triggers.items() for value in values]


def _find_borrowing(declared: PaperFields, templates: TemplateFolder, *, is_shipped: bool) -> set[Outcome]:
    read = read_template(declared.id, templates)
    tree = _parse_body(declared.id, templates)
    if tree is None or not read.whole:
        return set()  # the template's own faults come first
    outcomes = _list_triggers(declared)
    used = templates.follow_names(declared.id, read.used)
    unread = {outcome for outcome in outcomes if f"keputusan.{key_of(outcome[0])}" not in used}
    if len(unread) == len(outcomes) and not is_shipped:
        return set()  # it was written once for all of them
    named = _find_named_elsewhere(declared, outcomes, tree, read.used)
    borrowing: set[Outcome] = set()
    _follow_branches(tree, outcomes, outcomes, named, borrowing)
    return borrowing | (set(outcomes) - named)


def _parse_body(paper: str, templates: TemplateFolder) -> nodes.Template | None:
    file = templates.files[paper]
    try:
        body = open_template(file)[BODY]
    except TemplateFaultError:
        return None
    signs = Signs()
    parameters = dict(map(name_of, templates.blocks_of(file).values()))
    page = read_page(body, file, "", BODY, signs, parameters)
    return read_source(page, signs, file, "").template if page.ready else None


def _find_named_elsewhere(
    declared: PaperFields, outcomes: Sequence[Outcome], tree: nodes.Template, used: Collection[str]
) -> set[Outcome]:
    """Return the outcomes that a premise or a formula names, or whose decision is read outside the body's tests."""
    tested: set[str | None] = set()
    for branch in tree.find_all(nodes.If):
        tested.update(_name_decision(node) for node in (branch.test, *branch.test.find_all(nodes.Expr)))
    named = set()
    for decision, value in outcomes:
        name = f"keputusan.{key_of(decision)}"
        is_premise = any(premise.value == value for premise in declared.premises.get(decision, ()))
        is_only_printed = name in used and key_of(decision) not in tested
        if is_premise or is_only_printed or _is_in_formula(declared, name, value):
            named.add((decision, value))
    return named


def _is_in_formula(declared: PaperFields, name: str, value: str) -> bool:
    for derived in declared.derived:
        if not isinstance(derived.how, DecisionTable):
            if name in derived.looks_at:
                return True
            continue
        for row in derived.how.lines:
            if name in row.conditions and value in row.conditions[name].one_of:
                return True
    return False


def _follow_branches(
    node: nodes.Node, arriving: Sequence[Outcome], outcomes: Sequence[Outcome], named: set[Outcome], lost: set[Outcome]
) -> None:
    """Add to ``named`` the outcomes that select a branch, and to ``lost`` those that fall through a choice.

    ``arriving``: those of the ``outcomes`` that surely come to this node.
    """
    if not isinstance(node, nodes.If):
        for child in node.iter_child_nodes():
            _follow_branches(child, arriving, outcomes, named, lost)
        return
    left = list(arriving)
    choosing = 0
    for branch in (node, *node.elif_):
        selecting = [outcome for outcome in outcomes if _is_named(branch.test, outcome)]
        named.update(selecting)
        choosing += bool(selecting)
        entering = [outcome for outcome in left if _test(branch.test, outcome) is True]
        left = [outcome for outcome in left if _test(branch.test, outcome) is False]
        for child in branch.body:
            _follow_branches(child, entering, outcomes, named, lost)
    chooses_again = any(_is_choice(child, outcomes) for child in node.else_)
    if choosing and node.else_ and len(left) == 1:
        named.update(left)
    elif not chooses_again and choosing >= (1 if node.else_ else 2):  # a lone `if` only adds a sentence
        lost.update(left)
    for child in node.else_:
        _follow_branches(child, left, outcomes, named, lost)


def _is_choice(node: nodes.Node, outcomes: Sequence[Outcome]) -> bool:
    return isinstance(node, nodes.If) and any(_is_named(node.test, outcome) for outcome in outcomes)


def _is_named(test: nodes.Node, outcome: Outcome) -> bool:
    """Return whether a part of a test holds for an outcome because of it."""
    if isinstance(test, nodes.And | nodes.Or):
        return _is_named(test.left, outcome) or _is_named(test.right, outcome)
    return _test(test, outcome) is True and _test(test, ("", "")) is False


def _test(node: nodes.Node, outcome: Outcome) -> bool | None:
    """Return a test's result if this is the only decision taken; None if that does not settle it."""
    if isinstance(node, nodes.Not):
        inner = _test(node.node, outcome)
        return None if inner is None else not inner
    if isinstance(node, nodes.And | nodes.Or):
        sides = {_test(node.left, outcome), _test(node.right, outcome)}
        deciding = isinstance(node, nodes.Or)
        if deciding in sides:
            return deciding
        return None if None in sides else not deciding
    if isinstance(node, nodes.Compare) and len(node.ops) == 1:
        return _compare(_evaluate(node.expr, outcome), node.ops[0].op, _evaluate(node.ops[0].expr, outcome))
    value = _evaluate(node, outcome)
    return None if value is _UNKNOWN else bool(value)


def _compare(left: object, operator: str, right: object) -> bool | None:
    if left is _UNKNOWN or right is _UNKNOWN:
        return None
    if operator in ("eq", "ne"):
        return (left == right) == (operator == "eq")
    if operator in ("in", "notin") and isinstance(right, list):
        return (left in right) == (operator == "in")
    return None


def _evaluate(node: nodes.Node, outcome: Outcome) -> object:
    if isinstance(node, nodes.Const):
        return node.value
    if isinstance(node, nodes.List | nodes.Tuple):
        items = [_evaluate(item, outcome) for item in node.items]
        return _UNKNOWN if _UNKNOWN in items else items
    decision = _name_decision(node)
    if decision is None:
        return _UNKNOWN
    return outcome[1] if decision == key_of(outcome[0]) else None


def _name_decision(node: nodes.Node) -> str | None:
    """Return the name after ``keputusan.``, if that is what a node reads."""
    if isinstance(node, nodes.Getattr) and isinstance(node.node, nodes.Name) and node.node.name == "keputusan":
        return node.attr
    return None
