"""Compares the pages of Word files before and after use as a template: ``python -m benchmarks.fidelity FOLDER OUT``.

Needs LibreOffice and pdftoppm. OUT gets both PDFs and a grey picture of each page.

Each file becomes a template with its longest text as a tag and two empty blocks. Pages are compared at 60 dpi.
"""

from __future__ import annotations

import argparse
import subprocess
from pathlib import Path

from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.lint.block_faults import BlockFaults
from pbj_rules.documents.lint.block_reading import read_shelf
from pbj_rules.documents.lint.template_reading import read_parts
from pbj_rules.documents.ooxml.markup import W, parse, w
from pbj_rules.documents.ooxml.package import Package, write
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.documents.papers.pdf import find_soffice
from pbj_rules.documents.templates.compiled import compile_template
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError
from pbj_rules.office.model import Office

DPI = 60
# The blocks are merged, with their styles and pictures, but print nothing: the pages must stay equal.
HIDDEN_BLOCKS = ("{%p if not teks %}", "{{p kop }}", "{{p kaki }}", "{%p endif %}")


def write_pair(file: Path, out: Path, office: Office) -> None:
    """Write the file as it is, and as rendered with its longest text as a value. Raises TemplateFaultError."""
    parts = unpack(file)
    for page in Package(parts).pages():
        root = parse(parts[page])
        for node in root.iter(w("t")):  # the placeholders of other programs are not our tags
            node.text = (node.text or "").replace("{", "(").replace("}", ")")
        parts[page] = write(root)
    before = pack(parts)
    root = parse(parts[BODY])
    longest = max(root.iter(w("t")), key=lambda node: len(node.text or ""), default=None)
    if longest is None:
        raise ValueError("no text to compare; leave this file out")
    text, longest.text = longest.text, "{{ teks }}"
    lines = (f'<w:p xmlns:w="{W}"><w:r><w:t>{tag}</w:t></w:r></w:p>' for tag in HIDDEN_BLOCKS)
    root.find(w("body"))[:0] = [parse(line.encode()) for line in lines]
    path = out / f"{file.stem}.template.docx"
    path.write_bytes(pack({**parts, BODY: write(root)}))
    for problem in read_parts(path, None, BlockFaults(read_shelf(TemplateFolder(path).blocks_of(path)))).problems:
        raise TemplateFaultError(str(problem), "")
    template = compile_template(path, office.profile.look)
    (out / f"{file.stem}.after.docx").write_bytes(template.sealed(template.render({"teks": text}), "uji")[0])
    (out / f"{file.stem}.before.docx").write_bytes(before)


def draw_pages(pdf: Path) -> list[bytes]:
    """Return each page as an uncompressed picture."""
    subprocess.run(["pdftoppm", "-gray", "-r", str(DPI), pdf, pdf.with_suffix("")], check=True)
    return [page.read_bytes() for page in sorted(pdf.parent.glob("*.pgm")) if page.name.startswith(f"{pdf.stem}-")]


def compare_pages(before: list[bytes], after: list[bytes]) -> str:
    """Return how the pages differ, or nothing."""
    if [*map(len, before)] != [*map(len, after)]:
        return f"other page sizes or count: {len(before)} pages became {len(after)}"
    pairs = enumerate(zip(before, after, strict=True), 1)
    return ", ".join(f"page {n}: {sum(map(int.__ne__, old, new))} pixels" for n, (old, new) in pairs if old != new)


def main() -> int:
    """Print a verdict for each file; fail if an accepted one looks different."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("out", type=Path, help="a new folder")
    options = parser.parse_args()
    out, office = options.out.resolve(), Office.open(None)
    out.mkdir(parents=True)
    files, accepted = sorted(options.folder.glob("*.docx")), []
    for file in files:
        try:
            write_pair(file, out, office)
            accepted.append(file.stem)
        except (TemplateFaultError, ValueError) as error:
            print(f"{file.stem}: refused: {error}", flush=True)
    command = [find_soffice(), f"-env:UserInstallation={(out / 'profile').as_uri()}", "--headless", "--convert-to"]
    if pairs := [out / f"{name}.{side}.docx" for name in accepted for side in ("before", "after")]:
        subprocess.run([*map(str, command), "pdf", "--outdir", out, *pairs], check=True, capture_output=True)
    same = 0
    for name in accepted:
        before = draw_pages(out / f"{name}.before.pdf")
        difference = compare_pages(before, draw_pages(out / f"{name}.after.pdf"))
        same += not difference
        print(f"{name}: {difference or f'identical, {len(before)} pages'}")
    print(f"{same} identical, {len(accepted) - same} different, {len(files) - len(accepted)} refused")
    return int(same < len(accepted))


if __name__ == "__main__":
    raise SystemExit(main())
