"""Write a store in which 0be4d61 gave numbers twice. Run it with that release: ``PYTHON split_series.py``."""

from pathlib import Path
from tempfile import TemporaryDirectory

import yaml
from fixtures import HERE, pack

from pbj_rules import Office
from pbj_rules.cli.main import main

with TemporaryDirectory() as scratch:
    folder = Path(scratch, "kantor")
    main(["init", str(folder)])
    profile = folder / "profil.yaml"
    for name, unit in (("a", "Dinas Kesehatan"), ("b", "DINAS KESEHATAN"), ("c", "Dinas Pendidikan")):
        case = yaml.safe_load((HERE / "kasus.yaml").read_text()) | {"kasus": name}
        case["paket"] |= {"perangkat_daerah": unit, "alamat_perangkat_daerah": "Jalan Contoh"}
        del case["isian"]["permohonan-pemilihan"]["nomor"]
        Office.open(folder).render(case, only=["permohonan-pemilihan", "sk-pokja"], final=True)
        profile.write_text(profile.read_text().replace("nama: Bagian Pengadaan Barang dan Jasa", "nama: UKPBJ"))
    pack(HERE / "stores" / "split-series.tar.xz", {"berkas.sqlite": folder / "berkas.sqlite"})
