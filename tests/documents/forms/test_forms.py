"""A paper as a form: its page says what the paper says, and every value on it can be filled in where it stands."""

from __future__ import annotations

from collections import Counter
from typing import Any

import pytest

from pbj_rules import Form, Office, with_values
from tests.documents.forms.printed_text import read_page, read_word
from tests.support.covering_samples import COVERING, SAMPLES
from tests.support.office_fixtures import example_as_shipped  # noqa: F401
from tests.support.trials import subset

CASE = {
    "kasus": "contoh",
    "sop": "tender-seleksi",
    "tanggal": "2020-06-01",
    "paket": {"nama": "Jalan <b>Contoh</b>", "jenis": "barang", "pagu": 1_000_000_000},
    "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 3},
}


def form_of(office: Office, case: dict[str, Any], paper: str) -> Form:
    read = office.engine.read(case)
    return office.prepare(read).form(paper)


@pytest.mark.parametrize("sample", subset(COVERING, COVERING[3::10]))
def test_the_page_says_what_the_paper_says_word_for_word(shipped: Office, sample: str) -> None:
    prepared = shipped.prepare(SAMPLES[sample])
    papers = prepared.render()
    several, seen = Counter(paper.id for paper in papers), Counter[str]()
    for paper in papers:
        seen[paper.id] += 1
        name = paper.id if several[paper.id] == 1 else f"{paper.id}.{seen[paper.id]}"
        assert read_page(prepared.form(name).html) == read_word(paper.content), name


def test_a_blank_does_not_repeat_the_word_before_it(shipped: Office) -> None:
    assert "NOMOR ............ TAHUN ............" in read_page(
        form_of(shipped, {**CASE, "sop": "persiapan-pemilihan", "fakta": {}}, "sk-pokja").html
    )


def test_what_is_typed_at_a_place_of_the_page_stands_there(shipped: Office) -> None:
    form = form_of(shipped, CASE, "bapp")
    assert form.values["paket.kode_tender"].source == "kosong"
    typed = form_of(shipped, with_values(CASE, {"paket.kode_tender": "7100009"}), "bapp")
    assert (typed.values["paket.kode_tender"].value, typed.values["paket.kode_tender"].source) == ("7100009", "ketik")
    assert '<span class="isi" data-p="paket.kode_tender">7100009</span>' in typed.html


def test_the_winner_is_filled_in_where_he_stands_among_the_bidders(shipped: Office) -> None:
    bidders = [
        {"nama": "PT Contoh", "penawaran": {"peringkat": 2}},
        {"nama": "CV Contoh", "penawaran": {"peringkat": 1}},
    ]
    form = form_of(shipped, {**CASE, "penyedia": bidders}, "pengumuman-pemenang")
    assert form.values["penyedia[2].alamat"].source == "kosong"
    assert "penyedia[1].alamat" not in form.values


def test_a_missing_list_is_begun_with_its_first_row(shipped: Office) -> None:
    form = form_of(shipped, CASE, "bapp")
    assert form.values["isian.bapp.tanya_jawab[1].pertanyaan"].source == "kosong"
    assert "isian.bapp.tanya_jawab" in form.lists
    assert '<tr data-baris="isian.bapp.tanya_jawab[1]">' in form.html


def test_a_table_that_is_made_of_another_is_filled_in_there(shipped: Office) -> None:
    case = {**CASE, "sop": "pelaksanaan-kontrak", "fakta": {}, "isian": {"ba-pemeriksaan-termin": {}}}
    form = form_of(shipped, case, "ba-pemeriksaan-termin")
    assert form.values["isian.ba-pemeriksaan-termin.pekerjaan[1].kini"].source == "kosong"


def test_what_the_office_usually_writes_is_a_proposal_without_a_mark(shipped: Office) -> None:
    form = form_of(shipped, CASE, "bapp")
    assert form.values["isian.bapp.tempat"].source == "lazim"
    assert "isian.bapp.tempat" in form.proposals
    assert '<span class="isi" data-p="isian.bapp.tempat">' in form.html


def test_a_usual_value_that_is_only_offered_is_marked(shipped: Office) -> None:
    case = shipped.engine.read(SAMPLES["spk-lengkap-barang"]).to_dict()
    form = form_of(shipped, case, "undangan-langsung")
    assert form.values["isian.undangan-langsung.pukul"].source == "lazim"
    assert '<span class="isi usul" data-p="isian.undangan-langsung.pukul">' in form.html


def test_words_that_a_rule_chose_know_why(shipped: Office) -> None:
    form = form_of(shipped, CASE, "bahp")
    assert [note.number for note in form.notes] == sorted(note.number for note in form.notes)
    assert form.notes[0].decision == "Kuorum penawaran: terpenuhi"
    assert form.notes[0].row == "tender-seleksi/8"
    assert f'data-a="{form.notes[-1].number}"' in form.html


def test_nothing_that_is_typed_becomes_markup(shipped: Office) -> None:
    assert "Jalan &lt;b&gt;Contoh&lt;/b&gt;" in form_of(shipped, CASE, "bapp").html
