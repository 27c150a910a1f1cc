site_name: pbj-rules
site_dir: build/site
use_directory_urls: false # so that the site also opens from a folder
hooks: [docs/hooks.py]
watch: [README.md, CONTRIBUTING.md, CHANGELOG.md]
exclude_docs: |
  /hooks.py
  __pycache__/
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
theme:
  name: material
  font: false # no requests to a font service
  features: [navigation.tabs, navigation.footer, content.code.copy]
extra_css: [site.css]
markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - toc: {permalink: true, toc_depth: 2}
plugins:
  - search
  - mkdocstrings:
      handlers:
        python:
          options:
            show_root_heading: true
            show_root_full_path: false
            show_source: false
            show_if_no_docstring: true
            show_signature_annotations: true
            separate_signature: true
            members_order: source
            docstring_section_style: list
            filters: ["!^_"]
nav:
  - Start:
      - Overview: README.md
      - installation.md
      - reference/scope.md
      - reference/compatibility.md
      - reference/glossary.md
      - CHANGELOG.md
  - Staf:
      - staf/mulai.md
      - staf/metode.md
      - staf/lampiran.md
      - staf/impor.md
      - staf/rab.md
      - staf/dari-ekspor.md
      - staf/nilai.md
      - staf/daftar-hitam.md
      - staf/berkas-kasus.md
      - staf/pertanyaan.md
      - staf/jadwal.md
      - staf/borongan.md
  - Kantor:
      - kantor/windows.md
      - kantor/profil.md
      - kantor/server-dan-akun.md
      - kantor/pemisahan-tugas.md
      - kantor/penerbitan.md
      - kantor/templat-dari-surat.md
      - kantor/ubah-templat.md
      - kantor/berkas-word.md
      - kantor/aturan.md
      - kantor/aturan-paket.md
      - kantor/definisi.md
      - kantor/aturan-sendiri.md
      - kantor/beberapa-proses.md
      - kantor/nginx.md
      - kantor/layanan.md
      - kantor/cadangan.md
      - kantor/pembaruan.md
      - kantor/skala.md
  - Hukum:
      - hukum/tinjauan.md
      - hukum/pemeriksaan.md
      - hukum/pajak.md
      - hukum/kontrak.md
      - hukum/uang.md
      - hukum/keaslian.md
      - hukum/buku-aturan.md
      - hukum/versi.md
      - hukum/mengubah-aturan.md
      - hukum/perubahan.md
      - hukum/uji-aturan.md
  - Integration:
      - integration/guide.md
      - integration/own-rules.md
      - integration/packages.md
      - integration/events.md
      - integration/recap.md
      - integration/applications.md
      - integration/http.md
      - integration/permissions.md
      - integration/data-engineers.md
      - integration/bpmn.md
  - Reference:
      - reference/api.md
      - reference/cli.md
      - reference/configuration.md
      - reference/json.md
      - reference/errors.md
      - reference/rule-language.md
      - reference/templates.md
      - reference/tables.md
      - reference/proof.md
      - reference/matrix.md
  - Development:
      - development/design.md
      - development/one-value.md
      - development/one-save.md
      - development/caches.md
      - development/windows.md
      - development/benchmarks.md
      - CONTRIBUTING.md
