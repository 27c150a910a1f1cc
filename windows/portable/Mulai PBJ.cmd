@echo off
if not exist "%~dp0program\pythonw.exe" goto packed
rem The browser inherits the working folder, and would keep the program's from being deleted.
start "" /D "%USERPROFILE%" "%~dp0program\pythonw.exe" -m pbj_rules.cli.desktop
exit /b

:packed
echo PBJ belum dapat dimulai, karena berkas ZIP-nya belum diekstrak.
echo Klik kanan berkas ZIP itu dan pilih "Ekstrak Semua" atau "Extract All".
echo Lalu klik dua kali "Mulai PBJ" di folder hasilnya.
pause
exit /b 1
