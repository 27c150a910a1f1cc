"""Write the fixtures and the migration baseline of a release: ``python fixtures.py NAME CHECKOUT PBJ``.

``PBJ`` is that release's command. With ``store-N`` as the name, only the store of that version is written.
"""

import json
import re
import sqlite3
import subprocess
import sys
import tarfile
from contextlib import closing
from functools import cache
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

import yaml

HERE = Path(__file__).resolve().parent
PERBUP = "perbup-balangan-21-2020"
# The releases that froze a full office, oldest first.
RELEASES = [
    "e8163de", "194497f", "66e6e69", "8b91a20", "edd8c69", "7ff372d", "fa17f2c", "dff8f99", "7244589", "a5d2737",
]  # fmt: skip
LAST = RELEASES[-1]  # only its folder also has programs: pages.md, surface.json and blocking-checks.json
OLDER_FORMULA = re.compile(r"\b(hitung:|hari: \{dari|tanggal: \{sesudah)")


def write_baseline(release, checkout):
    templates = checkout / "doc_templates"
    files = {f"templat/{file.relative_to(templates).as_posix()}": file for file in sorted(templates.rglob("*.*"))}
    files["aturan/pemeriksaan.yaml"] = checkout / "rules" / PERBUP / "pemeriksaan.yaml"
    if release == "e3936d1":  # only for the formulas that an office's field files were laid over
        files = {name: file for name, file in files.items() if name.startswith("templat/isian")}
        files = {
            name: file for name, file in files.items() if file.is_file() and OLDER_FORMULA.search(file.read_text())
        }
    if release == "0be4d61":  # it stored packages without their rules
        rules = (file for file in sorted(checkout.glob("rules/*/*")) if file.suffix in (".yaml", ".txt"))
        files |= {f"peraturan/{file.parent.name}/{file.name}": file for file in rules}
    with ZipFile(HERE.parents[1] / "pbj_rules/inputs/migrations" / f"{release}.zip", "w") as archive:
        for name, file in files.items():
            if file.is_file() and "/profil/" not in name:
                is_whole = file.suffix == ".yaml" or name.startswith("peraturan/")
                content = file.read_bytes() if is_whole else sha256(file.read_bytes()).hexdigest()
                archive.writestr(ZipInfo(name), content, ZIP_DEFLATED)


def run(pbj, work, *arguments):
    return subprocess.run([pbj, *arguments], cwd=work, check=True, stdout=subprocess.PIPE).stdout


def issue_papers(pbj, work, case=HERE / "kasus.yaml"):
    run(pbj, work, "run", case, "--final", "--register", "register.sqlite", "--out", "terbit")


def write_store(name, pbj, work):
    case = yaml.safe_load((HERE / "kasus.yaml").read_text())
    if name == "store-1":  # it had fewer templates
        cited = {key: case["isian"]["permohonan-pemilihan"][key] for key in ("nomor", "tanggal")}
        case["isian"] = {key: case["isian"][key] for key in ("sk-pokja", "ba-reviu-dpp")}
        case["isian"]["permohonan-pemilihan"] = cited
    (work / "kasus.yaml").write_text(yaml.safe_dump(case))
    issue_papers(pbj, work, "kasus.yaml")
    with closing(sqlite3.connect(work / "register.sqlite")) as store:
        store.execute("VACUUM")
    pack(HERE / "stores" / f"{name}.tar.xz", {"register.sqlite": work / "register.sqlite"})


def write_results(checkout, pbj, work):
    """Evaluate every sample under each regulation; ``hasil.json`` pairs the cases with their results."""
    samples = [yaml.safe_load(file.read_text()) for file in sorted(checkout.glob("samples/*/*.yaml"))]
    cases = [
        {key: value for key, value in case.items() if key != "isian"} | {"regulasi": law, **day}
        for law, day in ((PERBUP, {}), ("perpres-16-2018", {}), ("perpres-12-2021", {"tanggal": "2021-06-01"}))
        for case in samples
        if "kasus" in case and "regulasi" not in case and (law == PERBUP or str(case["tanggal"]) < "2021")
    ]
    with TemporaryDirectory() as folder:
        files = [Path(folder, f"{number}.json") for number in range(len(cases))]
        for file, case in zip(files, cases, strict=True):
            file.write_text(json.dumps(case, default=str))
        results = map(json.loads, run(pbj, work, "run", *files, "--json").splitlines())
    (work / "hasil.json").write_text(json.dumps(list(zip(cases, results, strict=True)), default=str))


def write_files(release, checkout, pbj, work):
    folders = ["doc_templates", f"rules/{PERBUP}"]
    if release == "ca2de4e":  # office.py covers the records of later releases
        folders += ["rules/perpres-16-2018", "rules/perpres-12-2021"]
        issue_papers(pbj, work)
        run(pbj, work, "run", HERE / "kasus.yaml", "--out", "konsep")
        run(pbj, work, "review", HERE / "kasus.yaml", "--out", "tinjauan")
        write_results(checkout, pbj, work)
    contents = {name: checkout / name for name in folders} | {path.name: path for path in sorted(work.iterdir())}
    pack(HERE / release / "files.tar.xz", contents)


def pack(target, contents):
    def normalize(member):
        member.mtime, member.uid, member.gid, member.uname, member.gname = 0, 0, 0, "", ""
        member.mode = 0o755 if member.isdir() else 0o644
        return member

    target.parent.mkdir(exist_ok=True)
    with tarfile.open(target, "w:xz") as archive:
        for name, path in contents.items():
            archive.add(path, name, filter=normalize)


@cache
def read_archive(archive):
    """Return the files of a fixture, named relative to this folder."""
    with tarfile.open(HERE / archive) as opened:
        return {member.name: opened.extractfile(member).read() for member in opened if member.isfile()}


def unpack(archive, target):
    for name, content in read_archive(archive).items():
        if name != "hasil.json":
            (target / name).parent.mkdir(parents=True, exist_ok=True)
            (target / name).write_bytes(content)
    return target


def load_results():
    """Return the first release's sample cases, each with its result."""
    return json.loads(read_archive("ca2de4e/files.tar.xz")["hasil.json"])


if __name__ == "__main__":
    name, source, command = sys.argv[1:]
    with TemporaryDirectory() as scratch:
        if name.startswith("store-"):
            write_store(name, command, Path(scratch))
        else:
            write_baseline(name, Path(source))
            write_files(name, Path(source), command, Path(scratch))
