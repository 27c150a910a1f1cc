@"%~dp0program\python.exe" -m pbj_rules.cli.main %*
