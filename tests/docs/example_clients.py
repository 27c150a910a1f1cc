"""Requests to the example applications in docs/contoh."""

from __future__ import annotations

from typing import Any

BEGUN = {
    "sop": "cuti",
    "tanggal": "2021-06-01",
    "pegawai": {"nama": "Nama Pegawai Misal", "nip": "000000000000000302"},
    "isian": {
        "surat-izin-cuti": {
            "tanggal": "2021-06-02",
            "mulai": "2021-06-14",
            "selesai": "2021-06-16",
            "alamat": "Misalsari",
        }
    },
}
ANSWERS = {"hari_diminta": 3, "pegawai.sisa_cuti": 8, "camat_setuju": True}


def send(client: Any, method: str, address: str, body: Any = None) -> Any:
    """Both clients take JSON, each in its way."""
    if type(client).__module__.startswith("django"):
        return getattr(client, method)(address, body, content_type="application/json")
    return client.request(method.upper(), address, json=body)


def answered(client: Any, name: str) -> None:
    """A case of this name, answered question by question to its end."""
    state = send(client, "put", f"/kecamatan-misal/{name}", BEGUN).json()
    asked = []
    while state["pertanyaan"]:
        asked.append(state["pertanyaan"][0]["fakta"])
        answer = {"fakta": asked[-1], "nilai": ANSWERS[asked[-1]]}
        state = send(client, "post", f"/kecamatan-misal/{name}/jawaban", answer).json()
    assert asked == list(ANSWERS)
