# A made-up regulation for tests of the engine: see tests/support/frozen_regulation.py. It does not follow the shipped law.

id: peraturan-uji
judul: Peraturan uji
sisipan_di_setiap_jalan: ya
