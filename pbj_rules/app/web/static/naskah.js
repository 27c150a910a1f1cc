// The paper as a form: click or type on a value, Tab to the next blank, paste rows from Excel, Ctrl+Z to take it back.
const lembar = document.querySelector("#lembar");
const samping = document.querySelector("#samping");
const kabar = document.querySelector("#kabar");
const alamat = lembar.dataset.alamat;
let isian = JSON.parse(lembar.dataset.isian);
let usul = {};
let terbuka = null; // the blank that is being filled in
let antrean = null; // while the server is asked: each text that was typed meanwhile, with the key that ended it

const CONTOH = { tanggal: "mis. 18/3/2020", rupiah: "mis. 2.352.000.000 atau 2,4 miliar", jumlah: "angka", bilangan: "mis. 2,5", nip: "18 angka", npwp: "15 atau 16 angka" };

const buat = (nama, sifat = {}, ...isi) => { const e = Object.assign(document.createElement(nama), sifat); e.append(...isi); return e; };
const tombol = (teks, onclick, className = "") => buat("button", { type: "button", onclick, className }, teks);
const besar = (teks) => teks.charAt(0).toUpperCase() + teks.slice(1);
const dapatDiisi = () => [...document.querySelectorAll("#lembar .isi[data-p], #samping .isi[data-p]")].filter((e) => e.dataset.p in isian);
const alamatDaftar = (tempat) => `${alamat.replace(/naskah\/([^/]+)$/, "tahap?hanya=$1")}&p=${encodeURIComponent(tempat)}#${encodeURIComponent(tempat)}`;
const kosong = (e) => e.classList.contains("kosong");
const barisDari = (tempat) => tempat.match(/\[(\d+)\]\.[^[\]]*$/)?.[1];

// Every value says what it is, and in which row: by the row's name, once it has one.
function sebut(e) {
  const tempat = e.dataset.p, judul = besar(isian[tempat].judul), nomor = barisDari(tempat);
  if (!nomor) return judul;
  const baris = tempat.slice(0, tempat.lastIndexOf("]") + 1), penyedia = tempat.startsWith("penyedia[");
  if (penyedia && !Object.keys(isian).some((lain) => lain.startsWith("penyedia[") && !lain.startsWith("penyedia[1]"))) return judul;
  const kolom = [`${baris}.nama`, `${baris}.uraian`].find((lain) => lain !== tempat && isian[lain]?.isi);
  return `${judul}, ${kolom ? isian[kolom].isi.slice(0, 60) : `${penyedia ? "peserta" : "baris"} ${nomor}`}`;
}

// The next blank after a place; the same place further down is no other blank.
function berikut(tempat, mundur = false) {
  const semua = dapatDiisi();
  if (mundur) semua.reverse();
  const dari = semua.findLastIndex((e) => e.dataset.p === tempat);
  const cocok = (e) => kosong(e) && e.dataset.p !== tempat;
  return semua.slice(dari + 1).find(cocok) || semua.find(cocok);
}

// Another actor's value needs a reason, which is asked once for each actor while this page is open.
const alasanWakil = {};
const pemilik = document.querySelector("#pemilik");
const wakil = document.querySelector("#wakil");
async function mintaAlasan(pelaku, nama, sebab) {
  if (alasanWakil[pelaku] || !wakil) return alasanWakil[pelaku];
  wakil.querySelector(".dahulu").textContent = sebab;
  wakil.querySelector("label span").textContent = nama;
  wakil.returnValue = "";
  wakil.showModal();
  await new Promise((lalu) => wakil.addEventListener("close", lalu, { once: true }));
  const alasan = wakil.querySelector("textarea").value.trim();
  if (!wakil.returnValue || !/[\p{L}\p{N}]/u.test(alasan)) return undefined;
  if (pelaku === pemilik?.dataset.pelaku) {
    pemilik.querySelector("span").textContent = `Anda bertindak atas namanya: ${alasan}`;
    pemilik.querySelector("button").hidden = true;
  }
  return (alasanWakil[pelaku] = alasan);
}
const wakiliPemilik = () => mintaAlasan(pemilik.dataset.pelaku, pemilik.dataset.nama, `Naskah ini tugas ${pemilik.dataset.nama}.`);
const perluAlasan = (tempat) => pemilik?.dataset.tempat && tempat.startsWith(`${pemilik.dataset.tempat}.`) && !alasanWakil[pemilik.dataset.pelaku];
pemilik?.querySelector("button")?.addEventListener("click", async () => { if (await wakiliPemilik()) samping.querySelector("[data-berikut], [data-terbit]")?.focus(); });

// Issuing does not ask again for the reason that was given here.
samping.addEventListener("submit", ({ target: form }) => {
  const alasan = alasanWakil[pemilik?.dataset.pelaku];
  if (!alasan || !/\/terbit$/.test(form.action)) return;
  form.action += "?beralasan=1";
  for (const [name, value] of Object.entries({ atas_nama: pemilik.dataset.pelaku, alasan_wakil: alasan })) form.append(buat("input", { type: "hidden", name, value }));
});

async function minta(jalan, isi, beralasan) {
  const body = new URLSearchParams([...new URLSearchParams(isi), ...Object.entries(beralasan ?? {})]);
  const jawab = await fetch(`${alamat}/${jalan}${beralasan ? "?beralasan=1" : ""}`, { method: "POST", body, headers: { Accept: "application/json" }, keepalive: true });
  if (jawab.status === 503) return { salah: "Simpanan kantor sedang tidak dapat dipakai, jadi belum tersimpan. Coba lagi." };
  if (!jawab.headers.get("content-type")?.includes("json")) return { salah: "Tidak tersimpan. Muat ulang halaman ini." };
  const kata = await jawab.json();
  if (!kata.atas_nama || beralasan) return kata;
  const pelaku = Object.keys(kata.atas_nama).join();
  const alasan = await mintaAlasan(pelaku, Object.values(kata.atas_nama).join(" dan "), kata.salah);
  if (!alasan) return kata;
  return minta(jalan, isi, { atas_nama: pelaku, alasan_wakil: alasan });
}

async function kirim(jalan, isi) {
  antrean = [];
  let kata;
  try {
    kata = await minta(jalan, isi);
  } catch {
    kata = { salah: "Tidak tersambung, jadi belum tersimpan. Coba lagi." };
  }
  const ketikan = antrean ?? [];
  if (kata.salah) {
    antrean = null;
    buangTadah();
    return kata;
  }
  tampilkan(kata);
  // Keys wait until the next blank is open. One that came through sooner would overtake those before it.
  setTimeout(() => {
    if (antrean === ketikan) antrean = null;
    ulangi(ketikan);
  }, 0);
  return kata;
}

// Who types faster than the server answers loses nothing. A hidden box takes the keys, so they edit as anywhere else.
const tadah = buat("textarea", { className: "tadah", wrap: "off", tabIndex: -1, ariaLabel: "Ketikan untuk isian berikutnya" });
const PENUTUP = ["Tab", "Enter", "Escape"];

addEventListener("keydown", (k) => {
  const mengurungkan = (k.ctrlKey || k.metaKey) && k.key === "z" && !tadah.value;
  if (!antrean || wakil?.open || mengurungkan) return;
  k.stopImmediatePropagation();
  if (PENUTUP.includes(k.key)) {
    k.preventDefault();
    antrean.push({ teks: tadah.value, key: k.key, shiftKey: k.shiftKey });
    tadah.value = "";
    return;
  }
  if (!tadah.isConnected) document.body.append(tadah);
  tadah.focus({ preventScroll: true });
}, true);

function buangTadah() {
  tadah.value = "";
  tadah.remove();
}

// Puts what was typed meanwhile into the next blanks. A text that is saved makes the rest wait again.
function ulangi(ketikan) {
  while (ketikan.length && terbuka && !antrean) {
    const { teks, key, shiftKey } = ketikan.shift();
    const { masuk } = terbuka;
    tuangkan(teks);
    if (antrean) { // the text was a table, which is being saved
      ketikan.unshift({ teks: "", key, shiftKey });
      break;
    }
    const tetapTerbuka = masuk.dispatchEvent(new KeyboardEvent("keydown", { key, shiftKey, bubbles: true, cancelable: true }));
    if (tetapTerbuka && key === "Enter") sisipkan(masuk, "\n");
  }
  if (antrean) {
    antrean.unshift(...ketikan);
    return;
  }
  if (terbuka) {
    const { masuk } = terbuka;
    const sisaKanan = tadah.value.length - tadah.selectionEnd;
    masuk.focus({ preventScroll: true });
    tuangkan(tadah.value);
    if (sisaKanan) masuk.setSelectionRange?.(masuk.value.length - sisaKanan, masuk.value.length - sisaKanan);
  }
  buangTadah();
}

function tuangkan(teks) {
  if (!teks || terbuka.tempelkanTabel(teks)) return;
  const { masuk } = terbuka;
  if (masuk.tagName !== "SELECT") return sisipkan(masuk, teks);
  const pilihan = [...masuk.options].find((opsi) => opsi.text.toLowerCase().startsWith(teks.toLowerCase()));
  if (pilihan) masuk.value = pilihan.value;
}

function sisipkan(masuk, teks) {
  masuk.setRangeText(teks, masuk.selectionStart, masuk.selectionEnd, "end");
  masuk.dispatchEvent(new Event("input"));
}

// What the server answers takes the place of sheet and side column.
function tampilkan(kata) {
  lembar.innerHTML = kata.lembar;
  samping.innerHTML = kata.samping;
  isian = kata.isian;
  siapkan();
  const sisa = new Set(dapatDiisi().filter(kosong).map((e) => e.dataset.p)).size;
  const pesan = samping.querySelector(".pesan")?.textContent ?? "Tersimpan.";
  const keadaan = sisa ? `${sisa} isian lagi.` : "Lengkap.";
  kabar.textContent = kata.lembar ? `${pesan} ${keadaan}` : pesan;
}

// The open blank and its label stay between the upper edge and the main state.
function tampakkan(kotak) {
  const maju = samping.querySelector(".maju"), tetap = getComputedStyle(maju).position === "fixed";
  const batas = (tetap ? maju.getBoundingClientRect().top : innerHeight) - 12;
  const label = kotak.querySelector(".label"), r = kotak.getBoundingClientRect();
  const panel = getComputedStyle(label).position === "fixed"; // on phones
  const akhir = panel ? r.bottom + label.offsetHeight : label.getBoundingClientRect().bottom;
  if (akhir > batas) scrollBy(0, Math.min(akhir - batas, r.top - 60));
  else if (r.top < 60) scrollBy(0, r.top - 60);
  const tepi = label.getBoundingClientRect().right - (document.documentElement.clientWidth - 8);
  if (tepi > 0 && !panel) label.style.left = `${label.offsetLeft - tepi}px`;
}

function masukan({ jenis, pilihan, isi }) {
  const kata = jenis === "ya-tidak" ? ["ya", "tidak"] : pilihan;
  if (kata.length) return buat("select", {}, buat("option", { value: "" }, "pilih …"), ...kata.map((x) => buat("option", { value: x, selected: x === isi }, x.replace(/^([a-z]{4,})-(?!\1)/, "$1 "))));
  if (jenis === "paragraf") return buat("textarea", { rows: 1, value: isi });
  return buat("input", { type: "text", value: isi, autocomplete: "off", inputMode: jenis === "jumlah" ? "numeric" : "text" });
}

// Opens a value where it stands.
function buka(e) {
  if (!e || terbuka) return;
  const tempat = e.dataset.p, satu = isian[tempat];
  if (!satu) return;
  if (perluAlasan(tempat)) return void wakiliPemilik().then((alasan) => alasan && buka(e));
  const masuk = masukan(satu);
  const awal = masuk.value;
  const ket = buat("small", { id: "ket-isian" }, [CONTOH[satu.jenis], satu.asal].filter(Boolean).join(" · "));
  const salah = buat("span", { className: "salah", id: "salah-isian", role: "alert" });
  const label = buat("span", { className: "label" }, buat("b", {}, sebut(e)), salah, ket);
  const kotak = buat("span", { className: "sunting" }, masuk, label);
  masuk.setAttribute("aria-label", sebut(e));
  masuk.setAttribute("aria-describedby", "salah-isian ket-isian");
  e.after(kotak);
  e.hidden = lembar.contains(e);

  let dulu = satu.dulu, selesai = false, diketikUlang = false;
  // Typing a proposed value once more confirms it.
  masuk.addEventListener("input", () => { diketikUlang = e.classList.contains("usul") && masuk.tagName !== "SELECT"; });
  const tutup = () => { selesai = true; terbuka = null; kotak.remove(); e.hidden = false; };
  const berubah = () => diketikUlang || masuk.value.trim() !== awal.trim();
  const tolak = (hasil) => {
    selesai = false;
    salah.replaceChildren(hasil.salah);
    if ("kini" in hasil) {
      const pakai = () => { masuk.value = hasil.kini; dulu = hasil.kini; simpan(lanjut(), true); };
      const tetap = () => { dulu = hasil.kini; simpan(lanjut(), true); };
      salah.append(tombol(`Pakai “${hasil.kini || "kosong"}”`, pakai), tombol(`Tetap “${masuk.value || "kosong"}”`, tetap));
    }
    masuk.setAttribute("aria-invalid", "true");
    masuk.focus();
    tampakkan(kotak);
  };
  const simpan = async (lalu, pasti = false) => {
    if (selesai) return;
    if (!berubah() && !pasti) { tutup(); return lalu?.(); }
    selesai = true;
    const hasil = await kirim("isi", { tempat, nilai: masuk.value, dulu });
    if (hasil.salah) return tolak(hasil);
    terbuka = null;
    lalu?.();
  };
  const lanjut = (mundur = false) => () => { const n = berikut(tempat, mundur); n ? buka(n) : (samping.querySelector("[data-terbit]") ?? samping.querySelector("#utama [name=nilai]"))?.focus(); };

  masuk.addEventListener("keydown", (k) => {
    if (k.key === "Escape") { tutup(); e.focus(); }
    else if (k.key === "Tab" || (k.key === "Enter" && !(satu.jenis === "paragraf" && k.shiftKey))) { k.preventDefault(); simpan(lanjut(k.shiftKey && k.key === "Tab")); }
    else if (k.key === "ArrowDown" && masuk.tagName === "INPUT") { k.preventDefault(); label.querySelector("button")?.focus(); }
  });
  label.addEventListener("keydown", (k) => {
    if (k.key === "Escape") { masuk.focus(); }
    const ke = { ArrowDown: "nextElementSibling", ArrowUp: "previousElementSibling" }[k.key];
    if (ke) { k.preventDefault(); const n = k.target[ke]; (n?.tagName === "BUTTON" ? n : masuk).focus(); }
  });
  if (masuk.tagName === "SELECT") {
    // An arrow key only looks at a choice; Enter or Tab takes it. A click takes it at once.
    let diketik = true;
    masuk.addEventListener("keydown", () => { diketik = true; });
    masuk.addEventListener("pointerdown", () => { diketik = false; });
    masuk.addEventListener("change", () => { if (!diketik) simpan(lanjut()); });
  }
  const tempel = async (teks, cara = "", jawaban = {}) => {
    selesai = true;
    const hasil = await kirim("tempel", { tempat, teks, cara, jawaban: new URLSearchParams(jawaban).toString() });
    if (hasil.salah) tolak(hasil);
    if (hasil.kode === "tempelan-perlu-dipilih") {
      salah.append(tombol("Ganti seluruh tabel", () => tempel(teks, "ganti", jawaban)), tombol(`Timpa mulai baris ${barisDari(tempat)}`, () => tempel(teks, "timpa", jawaban)));
    }
    for (const [nilai, sebutan] of hasil.pilihan ?? []) {
      salah.append(tombol(sebutan, () => tempel(teks, cara, { ...jawaban, [hasil.tanya]: nilai })));
    }
    if (hasil.salah) return tampakkan(kotak);
    terbuka = null;
    buka(berikut(tempat));
  };
  const tempelkanTabel = (teks) => {
    const berupaTabel = Boolean(barisDari(tempat)) && /\t|\n./.test(teks);
    if (berupaTabel) tempel(teks);
    return berupaTabel;
  };
  terbuka = { masuk, tutup, berubah, tempelkanTabel };
  masuk.addEventListener("paste", (k) => {
    if (tempelkanTabel(k.clipboardData.getData("text/plain"))) k.preventDefault();
  });
  kotak.addEventListener("focusout", (k) => { if (!kotak.contains(k.relatedTarget)) setTimeout(() => { if (kotak.isConnected && !kotak.contains(document.activeElement)) simpan(); }, 0); });

  // Proposals, and what the row can do: the margin is out of reach for thumbs and screen readers.
  if (!satu.isi && masuk.tagName !== "SELECT") {
    const saran = [...(satu.jenis === "tanggal" ? ["hari ini"] : []), ...(usul[tempat] ?? [])];
    label.append(...saran.map((x) => tombol(x, () => { masuk.value = x; simpan(lanjut()); })));
  }
  tawarkanPihak(tempat, masuk, label, async (pihak) => {
    if (selesai) return;
    selesai = true;
    const hasil = await kirim("pihak", pihak);
    if (hasil.salah) return tolak(hasil);
    terbuka = null;
    lanjut()();
  });
  const alat = [...(e.closest("[data-baris]")?.querySelector(".baris-alat")?.children ?? [])];
  label.append(...alat.map((x) => tombol(x.title, () => { tutup(); x.click(); }, "aksi-baris")));
  masuk.focus({ preventScroll: true });
  masuk.select?.();
  tampakkan(kotak);
}

// Offers suppliers and officials of earlier packages while a name or number is typed.
function tawarkanPihak(isiannya, masuk, label, pilih) {
  const tempat = isiannya.match(/^(penyedia\[\d+\]|pejabat\.[^.]+)\.(nama|nip|npwp)$/)?.[1];
  if (!tempat) return;
  let jeda, tawaran = [];
  const cari = async () => {
    if (!masuk.isConnected) return;
    const teks = masuk.value;
    const { pihak = [] } = await fetch(`${alamat}/pihak?${new URLSearchParams({ tempat, cari: teks })}`).then((r) => r.json()).catch(() => ({}));
    if (teks !== masuk.value || tawaran.includes(document.activeElement)) return;
    tawaran.forEach((x) => x.remove());
    tawaran = pihak.map(({ kunci, isi }) => tombol([isi.nama, isi.nip ?? isi.npwp].filter(Boolean).join(" · "), () => pilih({ tempat, kunci })));
    const pertama = label.querySelector(":scope > button");
    tawaran.forEach((x) => label.insertBefore(x, pertama));
  };
  masuk.addEventListener("input", () => { clearTimeout(jeda); jeda = setTimeout(cari, 200); });
  if (!masuk.value && isiannya.endsWith(".nama")) cari();
}

async function ubahBaris(b, apa) {
  const baris = b.dataset.baris;
  const hasil = await kirim("baris", { baris, buat: apa });
  if (hasil.salah) kabar.textContent = hasil.salah;
  else if (apa === "tambah") buka(dapatDiisi().find((e) => kosong(e) && e.dataset.p.startsWith(baris.replace(/\d+\]$/, (n) => `${parseInt(n) + 1}].`))));
}

// A table that the sheet does not print is filled in on the list of all fields.
async function mulaiTabel(tempat) {
  const hasil = await kirim("baris", { baris: `${tempat}[1]`, buat: "tambah" });
  const sel = dapatDiisi().find((e) => e.dataset.p.startsWith(`${tempat}[`));
  if (hasil.salah) kabar.textContent = hasil.salah;
  else if (sel) buka(sel);
  else location.assign(alamatDaftar(tempat));
}

const daftarDari = (baris) => baris.replace(/\[\d+\]$/, "");

// How many rows each list shows. A sheet may print a row more than once.
function hitungBaris() {
  const semua = new Set([...lembar.querySelectorAll("[data-baris]")].map((e) => e.dataset.baris));
  const jumlah = new Map();
  for (const baris of semua) {
    const daftar = daftarDari(baris);
    jumlah.set(daftar, (jumlah.get(daftar) ?? 0) + 1);
  }
  return jumlah;
}

// Values can be reached and say what they are; rows of tables get their tools in the margin, where nothing is printed.
function siapkan() {
  for (const e of dapatDiisi()) {
    e.tabIndex = 0;
    e.setAttribute("role", "button");
    e.setAttribute("aria-label", `${sebut(e)}: ${kosong(e) ? "belum diisi" : e.textContent}`);
  }
  const jumlahBaris = hitungBaris();
  for (const b of lembar.querySelectorAll(".bergaris [data-baris], [data-nomor][data-baris]")) {
    if (lembar.classList.contains("terkunci")) break;
    const nomor = b.dataset.baris.match(/\[(\d+)\]$/)[1];
    const sendiri = jumlahBaris.get(daftarDari(b.dataset.baris)) === 1;
    const alat = (tanda, title, apa) => { const t = tombol(tanda, (k) => { k.stopPropagation(); ubahBaris(b, apa); }); t.title = title; t.ariaLabel = `${title} (baris ${nomor})`; return t; };
    const tempat = b.tagName === "TR" ? b.lastElementChild : b;
    tempat.append(buat("span", { className: "baris-alat" }, alat("+", "Tambah baris", "tambah"), sendiri ? alat("–", "Tidak ada isinya", "kosongkan") : alat("–", "Hapus baris", "hapus")));
  }
}

async function urungkan() {
  const hasil = await kirim("urung", {});
  if (hasil.salah) kabar.textContent = hasil.salah;
}

document.addEventListener("keydown", (k) => {
  if ((k.ctrlKey || k.metaKey) && k.key === "z" && !wakil?.open && !terbuka?.berubah() && samping.querySelector("[data-urung]")) {
    k.preventDefault();
    terbuka?.tutup();
    urungkan();
  }
  if (k.target.matches?.("#lembar .isi[data-p]") && (k.key === "Enter" || k.key === "F2" || (k.key.length === 1 && !k.ctrlKey && !k.metaKey))) {
    if (k.key.length > 1 || k.key === " ") k.preventDefault();
    buka(k.target);
  }
});

// Why a rule chose some words: their note in the margin of the review.
async function jelaskan(nomor) {
  const jawab = await fetch(`${alamat}/tinjau`);
  const catatan = new DOMParser().parseFromString(await jawab.text(), "text/html").querySelector(`.catatan-tepi[data-a~="${nomor}"]`);
  const sini = samping.querySelector("#mengapa-di-sini");
  if (!catatan || !sini) return;
  sini.replaceChildren(...catatan.children);
  sini.scrollIntoView({ block: "nearest" });
}

document.addEventListener("click", (k) => {
  if (k.target.closest(".sunting")) return;
  if (k.target.closest("[data-urung]")) return urungkan();
  if (k.target.dataset.mulai) return mulaiTabel(k.target.dataset.mulai);
  const ke = k.target.closest("[data-ke]"), satu = k.target.closest("[data-p]");
  const e = k.target.closest("[data-berikut]") ? dapatDiisi().find(kosong) : ke ? dapatDiisi().find((x) => x.dataset.p === ke.dataset.ke) : satu;
  const aturan = e ? null : k.target.closest("#lembar .aturan");
  if (aturan) jelaskan(aturan.dataset.a);
  if (e) { k.preventDefault(); e.scrollIntoView({ block: "nearest" }); setTimeout(() => buka(e), 0); }
});

// What a check calls right goes into its place.
document.addEventListener("submit", async (k) => {
  if (!k.target.matches(".tulis")) return;
  k.preventDefault();
  const hasil = await kirim("isi", new FormData(k.target));
  if (hasil.salah) kabar.textContent = hasil.salah;
});

addEventListener("beforeunload", (k) => { if (terbuka?.berubah()) k.preventDefault(); });

siapkan();
// A finding of the package leads to the value that it is about, or to the table's first.
if (location.hash.length > 1) {
  const tempat = decodeURIComponent(location.hash.slice(1));
  const sel = dapatDiisi().find((e) => e.dataset.p === tempat || e.dataset.p.startsWith(`${tempat}[`));
  if (sel) buka(sel);
  else if (!document.getElementById(tempat) && tempat !== "terbitkan" && !lembar.classList.contains("terkunci")) location.replace(alamatDaftar(tempat));
}
// What takes longer comes after the sheet.
fetch(`${alamat}/usul`).then((r) => (r.ok ? r.json() : {})).then((x) => { usul = x; }).catch(() => {});
fetch(`${alamat}/rak`).then((r) => (r.ok ? r.text() : "")).then((x) => { document.querySelector("#rak").innerHTML = x; }).catch(() => {});
