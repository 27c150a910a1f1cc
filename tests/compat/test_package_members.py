"""A program that was written against 0.6.0 still finds the members that `Package` had then."""

from pbj_rules import Desk
from tests.app.offices import borrow_office
from tests.journeys.guesses.cases import WHO, purchase


def test_a_package_has_its_released_members(tmp_path_factory):
    with borrow_office(tmp_path_factory) as office:
        desk = Desk(lambda: office, office.now)
        number = desk.begin(purchase(), WHO).id
        order = desk.issue(number, WHO, "nota-pesanan")
        package = desk.package(number)
        assert package.plan_correction(("nota-pesanan", 1), "Salah ketik") == {
            "isian.nota-pesanan.koreksi": {"nomor": order.nomor, "sebab": "Salah ketik"},
            "isian.nota-pesanan.nomor": None,
        }
        assert package.ask_decree("pemenang-dalam-daftar-hitam").startswith("Keputusan mana")
        assert package.ending is not None
        assert package.list_open_choices() == []
        assert package.may_replace_winner is False
        assert package.proposed_reason == ""
        assert package.unused == ()
        assert "barang biasa" in package.typed_values
