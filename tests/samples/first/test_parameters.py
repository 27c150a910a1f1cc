"""A changed parameter changes our wording of it. Quotations of the law stay."""

import re

import pytest
import yaml

from pbj_rules import Office
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from tests.documents.reading_word import whole_text
from tests.samples.first.edits import load_sample
from tests.support.trials import subset

# The sample, the new value, and patterns of the new and the old wording.
CHANGES = {
    "masa_audit_hari": ("audit-30-hari", 60, r"\b60\b", r"\b30 (?:\(tiga puluh\) )?hari"),
    "ambang_pa_umum": ("pemenang-oleh-pokja", 5 * 10**9, r"Rp5\.000\.000\.000", r"(?:Rp100\.000|100 [Mm])"),
    "kuorum_penawaran": ("kuorum-gagal", 4, r"\b4\b", r"(?:sedikit|kurang dari) (?:3|tiga)"),
}


@pytest.mark.parametrize("home", ["case", "office"])
@pytest.mark.parametrize("name", subset(CHANGES, ["masa_audit_hari"]))
def test_only_quotations_keep_the_old_number(name, home, tmp_path, capsys):
    sample, value, new, old = CHANGES[name]
    case, file, folder = load_sample(sample), tmp_path / "kasus.yaml", tmp_path / "kantor"
    quotation = next(one.kutipan for one in Office.open().prepare(case).result.keputusan if name in one.parameter)
    write_office(folder)
    if home == "case":
        case["parameter"] = {name: value}
    else:
        (folder / "aturan").mkdir(exist_ok=True)
        (folder / "aturan/parameter.yaml").write_text(f"parameter: [{{id: {name}, nilai: {value}}}]", "utf-8")
    file.write_text(yaml.safe_dump(case), "utf-8")
    prepared = Office.open(folder).prepare(file)
    decision = next(one for one in prepared.result.keputusan if name in one.parameter)
    if name != "ambang_pa_umum":  # which takes the other branch
        assert decision.kutipan == quotation
    texts = {"rumusan": decision.rumusan, "papers": " ".join(whole_text(one.content) for one in prepared.render())}
    assert main(["explain", str(file), "--kantor", str(folder)]) == 0
    texts["explain"] = capsys.readouterr().out
    assert main(["review", str(file), "--kantor", str(folder), "--out", str(tmp_path / "tinjau")]) == 0
    (sheet,) = (tmp_path / "tinjau").rglob("*lembar*.docx")
    texts["sheet"] = whole_text(sheet.read_bytes())
    stale = []
    for where, text in texts.items():
        ours = re.sub(r'“.*?”|".*?"|\(peraturan: .*?\)', "", " ".join(text.replace("\u200b", "").split()))
        assert re.search(new, ours) or where == "rumusan", where  # the law may name no number
        ours = re.sub(f"{new} {old}", "", ours)  # the sheet's table sets the law's value beside the new one
        stale += [f"{where}: {words}" for words in re.findall(f".{{0,100}}{old}.{{0,40}}", ours)]
    assert not stale, "\n".join(stale)
