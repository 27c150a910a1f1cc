site_name: pbj-rules
site_dir: build/site
use_directory_urls: false # so that the site also opens from a folder
hooks: [docs/hooks.py]
watch: [README.md, CONTRIBUTING.md, CHANGELOG.md]
exclude_docs: |
  /*.py
  /field-meanings.yaml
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
      - concepts.md
      - rules/README.md
      - doc_templates/README.md
      - samples/README.md
      - reference/scope.md
      - reference/compatibility.md
      - CHANGELOG.md
  - Integration:
      - integration/guide.md
      - integration/own-rules.md
      - integration/packages.md
      - integration/http.md
      - integration/applications.md
      - integration/data-engineers.md
  - Staf:
      - staf/mulai.md
      - staf/metode.md
      - staf/impor.md
      - staf/daftar-hitam.md
      - staf/baris-perintah.md
      - staf/rujukan.md
  - Bendahara:
      - hukum/pembayaran.md
      - hukum/pajak.md
  - Kantor:
      - kantor/windows.md
      - kantor/profil.md
      - kantor/akun.md
      - kantor/penerbitan.md
      - kantor/server.md
      - kantor/cadangan.md
      - kantor/memperbarui.md
      - kantor/tahun-baru.md
  - Hukum:
      - hukum/tinjauan.md
      - hukum/pemeriksaan.md
      - hukum/hasil.md
      - hukum/kontrak.md
      - hukum/versi.md
      - hukum/mengubah-aturan.md
      - hukum/templat.md
      - hukum/rujukan.md
  - Reference:
      - reference/case-file.md
      - reference/api.md
      - reference/cli.md
      - reference/json.md
      - reference/rule-language.md
      - reference/templates.md
      - reference/template-values.md
      - reference/premises.md
      - reference/guesses.md
      - reference/later-events.md
      - reference/seal.md
      - reference/renderers.md
      - reference/dates.md
      - reference/tables.md
      - reference/audit.md
  - Appendix:
      - appendix/python-names.md
      - appendix/http.md
      - appendix/events.md
      - appendix/errors.md
      - appendix/warnings.md
      - appendix/checks.md
      - appendix/output.md
      - appendix/papers.md
      - appendix/keys.md
      - appendix/field-files.md
      - appendix/formulas.md
      - appendix/layouts.md
      - appendix/deprecated.md
  - Development:
      - development/design.md
      - development/application.md
      - development/benchmarks.md
      - benchmarks/README.md
      - CONTRIBUTING.md
