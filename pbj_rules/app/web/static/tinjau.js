// Notes in the margin of a sheet: each at the height of its words, pushed down where two would overlap.
const tepi = document.querySelector(".tepi");
const kata = [...document.querySelectorAll(".aturan")];
const catatan = [...tepi.querySelectorAll(".catatan-tepi")];
const nomor = (satu) => satu.dataset.a.split(" ");
const bersama = (satu, lain) => nomor(satu).some((angka) => nomor(lain).includes(angka));

function letakkan() {
  const disamping = getComputedStyle(tepi).position === "relative"; // on narrow screens they follow the sheet
  const atas = tepi.getBoundingClientRect().top;
  let bebas = 0;
  for (const satu of catatan) {
    const di = Math.max(bebas, (kata.find((lain) => bersama(satu, lain))?.getBoundingClientRect().top ?? atas) - atas - 8);
    satu.style.cssText = disamping ? `position:absolute;left:0;right:0;top:${di}px` : "";
    bebas = di + satu.offsetHeight;
  }
  tepi.style.minHeight = disamping ? `${bebas}px` : "";
}

function sorot(kejadian) {
  const pilihan = kejadian.target.closest?.("[data-a]");
  for (const satu of [...kata, ...catatan]) satu.classList.toggle("sorot", !!pilihan && bersama(satu, pilihan));
}

function kutip() {
  const pilihan = getSelection();
  const isian = document.getElementById("butir-kutipan");
  if (isian && !pilihan.isCollapsed && document.querySelector(".lembar").contains(pilihan.anchorNode)) {
    isian.value = String(pilihan).replace(/\s+/g, " ").trim();
  }
}

function buka(kejadian) {
  const pilihan = kejadian.target.closest(".aturan");
  if (!pilihan || (kejadian.type === "keydown" && kejadian.key !== "Enter")) return;
  catatan.find((satu) => bersama(satu, pilihan))?.focus();
}

for (const satu of document.querySelectorAll(".lembar .tabel")) if (satu.scrollWidth > satu.clientWidth) satu.tabIndex = 0;
for (const satu of kata) Object.assign(satu, { tabIndex: 0, role: "link" });
for (const jenis of ["mouseover", "focusin"]) document.addEventListener(jenis, sorot);
for (const jenis of ["click", "keydown"]) document.addEventListener(jenis, buka);
document.addEventListener("selectionchange", kutip);
document.addEventListener("toggle", letakkan, true);
addEventListener("resize", letakkan);
document.fonts.ready.then(letakkan);
