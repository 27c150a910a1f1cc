// Fills the boxes of a supplier who is picked from an earlier package. Without this script, saving the form fills them.
(() => {
  // Lists the values of a record by their places, as people type them.
  function listTexts(place, value) {
    if (typeof value === "boolean") return [[place, value ? "ya" : "tidak"]];
    if (typeof value === "string") return [[place, value]];
    if (typeof value !== "object" || value === null) return []; // saving copies the numbers
    return Object.entries(value).flatMap(([name, part]) => listTexts(`${place}.${name}`, part));
  }

  function listBoxes(picker, option) {
    const texts = listTexts(picker.name.replace("pihak:", ""), JSON.parse(option.dataset.isi ?? "{}"));
    return texts.map(([place, text]) => [picker.form.elements[place], text]).filter(([box]) => box);
  }

  function reset(box) {
    if (box instanceof RadioNodeList) for (const radio of box) radio.checked = radio.defaultChecked;
    else box.value = box.defaultValue ?? "";
  }

  // Capturing lets this run before the form's typing is kept.
  document.addEventListener("input", ({ target: picker }) => {
    if (!picker.name?.startsWith("pihak:")) return;
    const before = [...picker.options].find((option) => option.defaultSelected);
    if (before) {
      for (const [box, text] of listBoxes(picker, before)) if (box.value === text) reset(box);
    }
    const picked = picker.selectedOptions[0];
    for (const [box, text] of listBoxes(picker, picked)) box.value = text;
    for (const option of picker.options) option.defaultSelected = option === picked;
  }, true);
})();
