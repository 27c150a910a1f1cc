"""What a case came to, in a form that can be compared: lines under labels such as "text hps"."""

import re

from lxml import etree

from tests.documents.reading_word import W, parts_of

_NUMBER = r"(\[nomor [^]]*\]|\d+)"
# As in 027/7/HPS/…, or in the agenda's 7/09/2020. Dates stand in brackets.
_RUNNING_NUMBER = re.compile(rf"(?i)(?<=027/){_NUMBER}(?=/)|(?<![(\d/]){_NUMBER}(?=/\d+/\d{{4}})")
# The Pokja's decree, in its own heading and where it is cited. The numbers of laws stay.
_DECREE_NUMBER = re.compile(rf"(?i)(?:(?<=^nomor )|(?<=dan jasa nomor )|^){_NUMBER}(?= tahun \d{{4}})")


def read_lines(content):
    """Return the paragraphs of a Word file's body, with running numbers and their blanks masked."""
    body = etree.fromstring(parts_of(content)["word/document.xml"])
    lines = []
    for paragraph in body.iter(f"{W}p"):
        words = "".join(text.text or "" for text in paragraph.iter(f"{W}t")).split()
        if words:
            line = _RUNNING_NUMBER.sub("#", " ".join(words))
            lines.append(_DECREE_NUMBER.sub("#", line))
    return lines


def name_papers(ids):
    """Return the names that select single papers: `hps`, or `sppbj.1` and `sppbj.2`."""
    names = []
    for position, paper in enumerate(ids, 1):
        is_repeated = ids.count(paper) > 1
        names.append(f"{paper}.{ids[:position].count(paper)}" if is_repeated else paper)
    return names


def observe_files(result, ids, contents):
    """Observe a result, given as JSON, and the text of its papers."""
    decisions = [result["status"]]
    for decision in result["keputusan"]:
        decisions.append("{id} {nilai} {hasil} {naskah}".format_map(decision))
    findings = sorted(f"{finding['tingkat']} {finding['id']}" for finding in result["pemeriksaan"])
    observed = {"decisions": decisions, "findings": findings}
    for name, content in zip(name_papers(ids), contents, strict=True):
        observed[f"text {name}"] = read_lines(content)
    return observed


def observe(result, papers):
    """Observe a result, and the text and the warnings of its papers."""
    ids = [paper.id for paper in papers]
    observed = observe_files(result.to_dict(), ids, [paper.content for paper in papers])
    for name, paper in zip(name_papers(ids), papers, strict=True):
        codes = {f"{warning.kode} {warning.pemeriksaan or ''}".strip() for warning in paper.peringatan}
        observed[f"warnings {name}"] = sorted(codes)
    return observed


def drop_warnings(observed):
    return {label: lines for label, lines in observed.items() if not label.startswith("warnings")}


def excuse(observed, pattern):
    """Return an observation without the lines for which "label: line" matches a pattern."""
    kept = {}
    for label, lines in observed.items():
        kept[label] = [line for line in lines if not re.fullmatch(pattern, f"{label}: {line}")]
    return kept
