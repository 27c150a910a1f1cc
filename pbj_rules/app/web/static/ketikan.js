// Keeps the unsaved typing of a form[data-ketikan] in this tab, through a reload, Back or a lapsed login.
// The server puts it back, because only it knows which rows a colleague has moved meanwhile.
(() => {
  const PREFIX = "ketikan:";
  const SENT = "terkirim";
  const account = document.currentScript.dataset.akun;
  const findForm = () => document.querySelector("form[data-ketikan]");
  // Typing belongs to the plan line, the purchase or the papers that the address opens.
  const query = new URLSearchParams(findForm()?.dataset.ulang ?? location.search);
  const key = PREFIX + location.pathname + ["rencana", "seperti", "hanya"].filter((name) => query.get(name)).map((name) => `?${name}=${query.get(name)}`).join("");
  const load = (name) => JSON.parse(sessionStorage.getItem(name));
  let token = "";

  // Drops what the server has stored since, and what another account typed.
  function sweep() {
    for (const name of Object.keys(sessionStorage).filter((one) => one.startsWith(PREFIX))) {
      const kept = load(name);
      if (kept.account !== account || document.cookie.includes(`ketikan_${kept.token}=`)) sessionStorage.removeItem(name);
    }
  }

  function keep(form) {
    token = Math.random().toString(36).slice(2);
    sessionStorage.setItem(key, JSON.stringify({ account, token, fields: [...new FormData(form)] }));
  }

  function announce(form) {
    const notice = Object.assign(document.createElement("p"), { id: "dipulihkan", className: "dahulu", role: "status" });
    const discard = Object.assign(document.createElement("button"), { className: "tautan", textContent: "Buang ketikan itu" });
    discard.addEventListener("click", () => {
      sessionStorage.removeItem(key);
      location.reload();
    });
    notice.append("Ketikan Anda yang belum disimpan sudah dipulihkan. ", discard);
    form.before(notice);
  }

  async function restore(form, kept) {
    const body = new URLSearchParams([...kept.fields, ["pulihkan", "1"]]);
    body.delete("naskah");
    for (const paper of new FormData(form).getAll("naskah")) body.append("naskah", paper);
    form.inert = true;
    try {
      const answer = await fetch(form.getAttribute("action"), { method: "POST", body });
      const fresh = new DOMParser().parseFromString(await answer.text(), "text/html");
      if (!fresh.getElementById(form.id)) return;
      document.querySelector("main").replaceWith(fresh.querySelector("main"));
      announce(findForm());
      keep(findForm());
      reveal();
    } finally {
      form.inert = false;
    }
  }

  // A link to a field opens what is folded around it.
  function reveal() {
    const field = document.getElementById(decodeURIComponent(location.hash.slice(1)));
    for (let fold = field?.closest("details"); fold; fold = fold.parentElement.closest("details")) fold.open = true;
    if (!field?.form) return;
    field.focus();
    field.scrollIntoView({ block: "center" });
  }

  addEventListener("hashchange", reveal);
  document.addEventListener("input", ({ target }) => {
    if (target.form && target.form === findForm() && target.name !== "naskah") keep(target.form);
  });
  document.addEventListener("submit", () => token && sessionStorage.setItem(SENT, key));
  document.addEventListener("formdata", ({ target, formData }) => {
    if (target === findForm() && token) formData.set("ketikan", token);
  }, true);
  // Marks a checklist in place. Without this script the button saves the marks.
  document.addEventListener("click", (event) => {
    const { name, value, form } = event.target;
    if (name !== "tandai") return;
    event.preventDefault();
    for (const [place, mark] of new URLSearchParams(value)) {
      const cell = form.elements[place];
      const isDenied = cell.closest("tr").querySelector('option[value="tidak"]:checked'); // a missing document matches nothing
      if (!isDenied) cell.value ||= mark;
    }
    keep(form);
  });

  sweep();
  if (findForm()) reveal();
  const form = findForm();
  // Reload and Back must not send the form again.
  const sent = document.querySelector("form[data-ulang]");
  if (sent) history.replaceState(null, "", location.pathname + sent.dataset.ulang + location.hash);
  if (!form) return;
  // A refused form comes back under the address of its subject; the typing moves there.
  if (form.dataset.ketikan) sessionStorage.removeItem(sessionStorage.getItem(SENT));
  sessionStorage.removeItem(SENT);
  if (form.dataset.ketikan) keep(form);
  else if (load(key)) restore(form, load(key));
})();
