import json
import os
from pathlib import Path

import httpx2
import yaml

key = {"Authorization": f"Bearer {os.environ['KUNCI']}"}
api = httpx2.Client(base_url="http://127.0.0.1:8731/api", headers=key, timeout=60)
api.event_hooks["response"] = [httpx2.Response.raise_for_status]
case = yaml.safe_load(Path("kasus.yaml").read_bytes())
del case["fakta"]["administrasi_sesuai"]  # leave one question to answer below

package = api.post("/kasus", content=json.dumps(case, default=str)).json()
url = f"/kasus/{package['id']}"
api.post(f"{url}/jawaban", json={"fakta": package["pertanyaan"][0]["fakta"], "nilai": True})
api.patch(url, json={"paket.lokasi": "Paringin"})

package = api.post(f"{url}/naskah/hps/terbit").json()
print(next(paper["nomor"] for paper in package["naskah"] if paper["id"] == "hps"))
# -> 027/1/HPS/DINAS-KESEHATAN/VII/2020
Path("hps.docx").write_bytes(api.get(f"{url}/naskah/hps.docx").content)
print(api.post("/verifikasi", content=Path("hps.docx").read_bytes()).json()["catatan_kantor"])
# -> terbit
