"""Whatever happens to the process: no number is used twice, none lost, and nothing half-written stays."""

from __future__ import annotations

import random
import time
from pathlib import Path

import pytest
from attrs import evolve

from pbj_rules import Engine
from pbj_rules.documents import write_papers
from pbj_rules.errors import InputError
from pbj_rules.store import Store
from tests.documents.cases import MADE
from tests.documents.conftest import text_of_paper
from tests.documents.reading_word import whole_text
from tests.office.processes import RENDER, child, finish, kill, until
from tests.store.conftest import Render, quick_on
from tests.store.letters import letter, numbers_in, take, unnumbered
from tests.support.trials import scale, subset

TENDER = MADE["tender"]

TAKE_MANY = """
for number in range(int(rest[0])):
    with store.numbering() as numbers, numbers.issue() as number_of:
        print(number_of(letter(f"{job}-{number}")))
"""
WRITE = """
def keep():
    pause("belum ditetapkan")
    numbers.keep()
    pause("belum menulis")

with store.numbering() as numbers:
    with numbers.issue() as number_of:
        given = number_of(letter(job))
        pause("merender")
    write_files([(Path(rest[0], job), given.encode())], when_staged=keep)
    pause("sudah menulis")
"""


# Failures


def test_a_failed_rendering_takes_no_number(store: Store, finally_rendered: Render) -> None:
    incomplete = unnumbered("tender", "paket-1")
    del incomplete["isian"]["bapp"]["tanya_jawab"]
    with store.numbering() as numbers:
        with pytest.raises(InputError, match="tanya_jawab"):
            finally_rendered(incomplete, numbers)
        papers = finally_rendered(unnumbered("tender", "paket-2"), numbers)
    assert "027/1/BAPP/PBJ/IV/2020" in text_of_paper(papers, "bapp")
    assert {given.letter.case for given in store.numbers()} == {"paket-2"}


def test_a_name_that_cannot_be_printed_is_refused_before_it_reaches_the_store(
    store: Store, engine: Engine, finally_rendered: Render
) -> None:
    case = engine.read(unnumbered("tender", "paket-1"))
    with pytest.raises(InputError, match="tidak dapat dicetak"), store.numbering() as numbers:
        finally_rendered(evolve(case, kasus="a\ud800"), numbers)
    assert store.numbers() == ()


def test_papers_that_cannot_be_written_give_their_numbers_back(
    store: Store, finally_rendered: Render, tmp_path: Path
) -> None:
    (tmp_path / "berkas").write_bytes(b"")
    case = unnumbered("tender", "paket-1")
    with pytest.raises(InputError, match="berkas tidak dapat ditulis"), store.numbering() as numbers:
        write_papers(finally_rendered(case, numbers), tmp_path / "berkas", when_staged=numbers.keep)
    assert store.numbers() == ()
    assert take(store, letter("paket-2")) == ["1"]


@pytest.mark.parametrize("error", [OSError("penuh"), KeyboardInterrupt(), ZeroDivisionError()])
def test_an_error_gives_back_the_new_numbers_and_leaves_the_earlier(error: BaseException, store: Store) -> None:

    def take_and_fail() -> None:
        with store.numbering() as numbers:
            with numbers.issue() as number_of:
                assert [number_of(letter(case)) for case in "bcad"] == ["2", "3", "1", "4"]
            raise error

    take(store, letter("a"), letter("b"))
    with pytest.raises(type(error)):
        take_and_fail()
    assert numbers_in(store) == [("a", "bapp", 1), ("b", "bapp", 2)]
    assert take(store, letter("d")) == ["3"]


@pytest.mark.parametrize("limit", subset([20_000, 0], [0]))
@pytest.mark.posix
def test_a_full_disk_leaves_no_papers_and_takes_no_number(limit: int, tmp_path: Path) -> None:
    """The higher limit has room for a store, the lower has none for anything."""
    address = str(tmp_path / "berkas.sqlite")
    said = finish(child(RENDER, address, "paket-1", tmp_path / "keluaran", limit))
    assert "berkas tidak dapat ditulis: berkas melampaui batas ukuran" in said
    assert not (tmp_path / "keluaran").exists()
    assert Store(address).numbers() == ()
    finish(child(RENDER, address, "paket-1", tmp_path / "keluaran"))
    assert len(list((tmp_path / "keluaran").iterdir())) == len(TENDER)
    assert [number for *_, number in numbers_in(Store(address))] == [1] * len(TENDER)


@pytest.mark.posix
def test_a_store_that_cannot_grow_refuses_before_anything_is_rendered(tmp_path: Path) -> None:
    limit = "import resource; resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0))\n"
    process = child(limit + TAKE_MANY, tmp_path / "berkas.sqlite", "a", 1)
    printed, said = process.communicate()
    assert printed == ""
    assert "buku register nomor tidak dapat dipakai" in said


# Several processes


@quick_on("postgresql")
def test_of_two_processes_one_waits_and_gets_the_next_number(address: str, tmp_path: Path) -> None:
    first = child(WRITE, address, "a", tmp_path)
    until(first, "belum ditetapkan")
    second = child(WRITE, address, "b", tmp_path)
    time.sleep(1)
    assert second.poll() is None
    assert not (tmp_path / "b").exists()
    finish(first)
    finish(second)
    assert ((tmp_path / "a").read_text(), (tmp_path / "b").read_text()) == ("1", "2")


@pytest.mark.lama
@pytest.mark.posix
def test_a_waiting_process_gets_the_number_that_the_other_gives_back(address: str, tmp_path: Path) -> None:
    first = child(WRITE, address, "a", tmp_path)
    until(first, "belum ditetapkan")
    second = child(WRITE, address, "b", tmp_path)
    time.sleep(0.5)
    kill(first)
    finish(second)
    assert (tmp_path / "b").read_text() == "1"
    assert numbers_in(Store(address)) == [("b", "bapp", 1)]


@quick_on("sqlite")
def test_numbers_may_be_read_while_another_process_gives_some(address: str, tmp_path: Path) -> None:
    take(Store(address), letter("a"))
    process = child(WRITE, address, "b", tmp_path)
    until(process, "belum ditetapkan")
    assert numbers_in(Store(address, timeout=0.1)) == [("a", "bapp", 1)]
    finish(process)


@pytest.mark.lama
@pytest.mark.parametrize("each", [10, 100])
@pytest.mark.sample(2)
def test_processes_that_hurry_together_use_every_number_once(each: int, address: str) -> None:
    processes = [child(TAKE_MANY, address, name, each) for name in "abcd"]
    taken = [int(line) for process in processes for line in process.communicate()[0].split()]
    assert sorted(taken) == list(range(1, 4 * each + 1))
    assert len(numbers_in(Store(address))) == 4 * each


@quick_on("sqlite")
@pytest.mark.parametrize("place", subset(["merender", "belum ditetapkan"], ["belum ditetapkan"]))
@pytest.mark.posix
def test_a_process_killed_before_its_papers_could_be_written_took_nothing(
    place: str, address: str, tmp_path: Path
) -> None:
    process = child(WRITE, address, "a", tmp_path / "keluaran")
    until(process, place)
    kill(process)
    assert take(Store(address), letter("b")) == ["1"]


@pytest.mark.lama
@pytest.mark.parametrize("place", ["belum menulis", "sudah menulis"])
@pytest.mark.posix
def test_numbers_of_a_process_killed_at_its_writing_are_those_of_the_same_papers(
    place: str, address: str, tmp_path: Path
) -> None:
    process = child(WRITE, address, "a", tmp_path / "keluaran")
    until(process, place)
    kill(process)
    assert take(Store(address), letter("b")) == ["2"]
    finish(child(WRITE, address, "a", tmp_path / "keluaran"))
    assert [(file.name, file.read_text()) for file in (tmp_path / "keluaran").iterdir()] == [("a", "1")]


@pytest.mark.lama
@pytest.mark.posix
def test_papers_left_by_a_killed_process_are_written_again_byte_by_byte(tmp_path: Path) -> None:
    address = tmp_path / "berkas.sqlite"
    killed = child(RENDER, address, "paket-1", tmp_path / "satu")
    until(killed, "sudah menulis")
    kill(killed)
    for name in ("paket-2", "paket-1"):
        finish(child(RENDER, address, name, tmp_path / name))
    left, again, other = (
        {file.name: file.read_bytes() for file in (tmp_path / folder).iterdir()}
        for folder in ("satu", "paket-1", "paket-2")
    )
    assert len(left) == len(TENDER)
    assert left == again
    assert "027/2/BAPP/PBJ/IV/2020" in whole_text(
        next(data for name, data in other.items() if name.endswith("-bapp.docx"))
    )


@pytest.mark.lama
@pytest.mark.parametrize("runs", [3, scale(10, 60)])
def test_whenever_processes_are_killed_no_number_is_used_twice_or_lost(runs: int, address: str, tmp_path: Path) -> None:
    rng = random.Random(7)
    cases = [f"kasus-{number}" for number in range(runs)]
    folder = tmp_path / "keluaran"
    folder.mkdir()
    for case in cases:
        process = child(WRITE, address, case, folder)
        assert process.stdin is not None
        assert process.stdout is not None
        process.stdin.write("\n" * 9)
        process.stdin.flush()
        assert process.stdout.readline() == "merender\n"
        time.sleep(rng.uniform(0, 0.03))  # it writes, keeps the number, and moves the file meanwhile
        process.kill()
        process.communicate()
    written = {file.name: file.read_text() for file in folder.iterdir() if file.is_file()}
    assert len(set(written.values())) == len(written)
    again = dict(zip(cases, take(Store(address), *map(letter, cases)), strict=True))
    assert again == again | written
    assert sorted(int(number or 0) for number in again.values()) == list(range(1, runs + 1))
    finish(child(WRITE, address, "terakhir", folder))
    assert {file.name for file in folder.iterdir()} == {*written, "terakhir"}


@pytest.mark.posix
def test_a_store_that_stays_busy_is_an_error_that_says_so(address: str, tmp_path: Path) -> None:
    process = child(WRITE, address, "a", tmp_path)
    until(process, "merender")
    with pytest.raises(InputError, match=r"sedang dipakai proses lain\. Tunggu sampai proses itu selesai"):
        take(Store(address, timeout=0.2), letter("b"))
    kill(process)
