// Passes a value that is typed, but not yet tried, on to the case file, the address and the practice package.
document.addEventListener("input", ({ target }) => {
  if (target.form?.id !== "percobaan") return;
  for (const link of document.querySelectorAll("a[data-kasus]")) {
    const address = new URL(link.href);
    address.searchParams.set(target.name, target.value);
    link.href = address;
  }
  const copy = document.getElementById("latihan")?.elements[target.name];
  if (copy) copy.value = target.value;
});
