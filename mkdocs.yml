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
      - paper-life.md
      - rules/README.md
      - doc_templates/README.md
      - samples/README.md
      - CHANGELOG.md
  - Integration:
      - integration/guide.md
      - integration/own-rules.md
      - integration/applications.md
      - integration/packages.md
      - integration/data-engineers.md
  - Cases, rules and templates:
      - reference/case-file.md
      - reference/profile.md
      - reference/blacklist.md
      - reference/rule-language.md
      - reference/templates.md
      - reference/codes.md
  - Staf:
      - staf/mulai.md
      - staf/metode.md
      - staf/impor.md
      - staf/baris-perintah.md
  - Bendahara:
      - hukum/pembayaran.md
      - hukum/pajak.md
  - Hukum:
      - hukum/tinjauan.md
      - hukum/kontrak.md
      - hukum/mengubah-aturan.md
      - hukum/templat.md
  - Kantor:
      - kantor/memasang.md
      - kantor/mengatur.md
      - kantor/merawat.md
  - Generated reference:
      - reference/api.md
      - appendix/python-names.md
      - reference/cli.md
      - appendix/http.md
      - appendix/papers.md
      - appendix/keys.md
      - appendix/field-files.md
      - hukum/hasil.md
  - Development:
      - CONTRIBUTING.md
      - tests/README.md
      - development/design.md
      - development/benchmarks.md
      - benchmarks/README.md
