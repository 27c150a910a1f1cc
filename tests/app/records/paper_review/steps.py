"""What reviewers and staff do with package 1."""

from pathlib import Path

from pbj_rules.cli.main import main
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from tests.documents.reading_word import whole_text
from tests.support.answering import plan_answers, refuse
from tests.support.reviewer import Draft
from tests.support.yaml_files import load_yaml

GENSET = load_yaml((Path(__file__).parents[1] / "inputs/genset.yaml").read_bytes())
COPIES = ("2 (dua) rangkap", "3 (tiga) rangkap")
DAYS = ("selama <90 (sembilan puluh)>", "120 (seratus dua puluh)")
HEADING = {"semula": "Sumber Data", "menjadi": "Sumber Harga"}  # of the HPS
REWORDED = {"isian.hps.ubah_kata": [HEADING]}


def read(desk, paper, number=1, **options):
    return " ".join(whole_text(desk.download(number, paper, **options)).split())


def sign(desk, *papers, agreed=True, who="Sari"):
    return desk.sign(1, who, desk.review(1, papers).seal, agreed=agreed, note="Sudah dibaca", only=papers)


def propose(desk, paper, words, new):
    draft = Draft(desk.download(1, paper, draft=True)).edit(words, new)
    (point,) = desk.remarks.upload(1, "Sari", "draf.docx", draft.save())[1]
    return point


def reword(desk, paper="hps", words=HEADING["semula"], new=HEADING["menjadi"]):
    return desk.remarks.accept(1, "Sari", propose(desk, paper, words, new).id)


def issue_until(desk, last):
    names = list(desk.package(1).produced)
    return desk.paper_sets.issue(1, "Staf", names[: names.index(last) + 1])


def answer_review(desk, *papers, number=1):
    """Answer the one question, about their review, with which issuing papers must be refused. Return its words."""
    (question,) = refuse(lambda: desk.paper_sets.issue(number, "Staf", papers))
    assert question.path.startswith("alasan.tinjauan-")
    desk.fill(number, "Staf", plan_answers([question]))
    return question.message


def list_warnings(paper, code):
    return [warning.pesan for warning in paper.peringatan if warning.kode == code]


def log_in(client, desk, login):
    account = next(account for account in desk.accounts.all() if account.login == login)
    client.headers["Authorization"] = f"Bearer {desk.accounts.create_key(account.id)}"


def edit_template(folder, name, old, new):
    """Give an office its own copy of a template or block, with other words."""
    assert main(["template", name, "--kantor", str(folder)]) == 0
    (file,) = folder.rglob(f"{name}*.docx")
    parts = unpack(file.read_bytes())
    assert old.encode() in parts[BODY]
    file.write_bytes(pack(parts | {BODY: parts[BODY].replace(old.encode(), new.encode())}))
