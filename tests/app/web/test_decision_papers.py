"""Over HTTP a decision names its papers, by the names that download them."""

from tests.documents.reading_word import whole_text
from tests.office.hosting.cases import FAILED, FAILURE, SHORT


def test_an_evaluation_names_the_papers(program):
    state = program.post("/api/evaluasi", json=FAILED).json()
    assert state["hasil"]["keputusan"][-1]["naskah"] == [FAILURE]
    assert FAILURE in [paper["id"] for paper in state["naskah"]]


def test_a_stored_package_names_the_papers_as_its_answers_come(program):
    created = program.post("/api/kasus", json=SHORT).json()
    assert created["hasil"]["keputusan"][-1]["naskah"] == []
    address = f"/api/kasus/{created['id']}"
    answered = program.post(f"{address}/jawaban", json={"fakta": "jumlah_penawaran_perpanjangan", "nilai": 2}).json()
    for state in (answered, program.get(address).json()):
        assert state["hasil"]["keputusan"][-1]["naskah"] == [FAILURE]
    minutes = program.get(f"{address}/naskah/{FAILURE}.docx")
    assert "TENDER GAGAL" in whole_text(minutes.content)
