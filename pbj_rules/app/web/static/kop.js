// The live preview of a letterhead.
const preview = document.querySelector("form .kop");
const form = preview.closest("form");
const image = preview.querySelector("img");
const read = (name) => form.elements[name]?.value.trim() ?? "";

function showLetterhead() {
  const district = read("daerah").replace(/^pemerintah /i, "").replace(/^kab(\. ?| )/i, "Kabupaten ") || "…";
  const lines = form.elements.daerah
    ? [`Pemerintah ${district}\n${preview.dataset.induk}`.toUpperCase(), read("bagian").toUpperCase(), read("alamat")]
    : [read("kop.induk"), read("kop.nama") || read("nama").toUpperCase(), read("kop.alamat")];
  preview.querySelectorAll("p").forEach((line, index) => (line.textContent = lines[index]));
  image.hidden = !image.src || Boolean(form.elements.tanpa_logo?.checked);
}

// Papers take a small PNG, while offices mostly have a JPEG or a large scan.
async function loadLogo({ target }) {
  const [file] = target.files;
  const picture = file && (await createImageBitmap(file).catch(() => null));
  target.setCustomValidity(file && !picture ? "Berkas ini bukan gambar PNG atau JPEG." : "");
  if (!picture) return target.reportValidity();
  const scale = Math.min(1, 480 / Math.max(picture.width, picture.height));
  const canvas = document.createElement("canvas");
  [canvas.width, canvas.height] = [picture.width, picture.height].map((side) => Math.ceil(side * scale));
  canvas.getContext("2d").drawImage(picture, 0, 0, canvas.width, canvas.height);
  if (file.size > 1e6 || (await file.slice(1, 4).text()) !== "PNG") {
    const converted = new DataTransfer();
    converted.items.add(new File([await new Promise((done) => canvas.toBlob(done))], "logo.png"));
    target.files = converted.files;
  }
  image.src = canvas.toDataURL();
  showLetterhead();
}

form.addEventListener("input", showLetterhead);
form.elements.logo?.addEventListener("change", loadLogo);
showLetterhead();
