// Takes a case to decisions and a Word file. test_clients.py generates ./api, compiles this and runs it.
import { writeFileSync } from "node:fs";
import createClient from "openapi-fetch";
import type { components, paths } from "./api.js";

const api = createClient<paths>({ baseUrl: process.env.PBJ_URL, headers: { Authorization: `Bearer ${process.env.KUNCI}` } });
const body: components["schemas"]["kasus"] = {
  kasus: "ts",
  sop: "prakualifikasi",
  tanggal: "2020-04-01",
  paket: { nama: "Gedung dari TypeScript", pagu: 5000000 },
};

const asked = await api.POST("/api/evaluasi", { body });
const made = await api.POST("/api/kasus", { body });
if (made.error) throw new Error(made.error.kesalahan[0].pesan);
const kasus = made.data.id;
const taken = await api.POST("/api/kasus", { body });
const next = await api.POST("/api/kasus/{kasus}/jawaban", {
  params: { path: { kasus } },
  body: { fakta: made.data.pertanyaan[0].fakta, nilai: 5 },
});
if (next.error) throw new Error(next.error.kesalahan[0].pesan);

const paper = next.data.naskah[0].id;
const word = await api.GET("/api/kasus/{kasus}/naskah/{paper}.docx", { params: { path: { kasus, paper } }, parseAs: "arrayBuffer" });
if (word.error) throw new Error(word.error.kesalahan[0].pesan);
writeFileSync("typescript.docx", Buffer.from(word.data));

const issued = await api.POST("/api/kasus/{kasus}/naskah/{paper}/terbit", { params: { path: { kasus, paper } } });
const accounts = await api.GET("/api/akun");
const totals = await api.GET("/api/ringkasan");
const list = await api.GET("/api/kasus", { params: { query: { batas: 2 } } });

console.log(JSON.stringify({
  asked: asked.data?.pertanyaan[0].fakta,
  decisions: next.data.hasil.keputusan.map((one) => [one.id, one.nilai]),
  taken: taken.error?.id === kasus,
  issued: issued.data?.peringatan ?? issued.response.status,
  accounts: accounts.data?.akun.map((one) => one.masuk),
  counted: (totals.data?.jumlah.banyak ?? 0) > 0,
  listed: list.data?.kasus[0].id === kasus,
}));

// @ts-expect-error: the types are not `any`
next.data.hasil.keputusan[0].nilaii;
// @ts-expect-error
body.tanggal = 20200401;
