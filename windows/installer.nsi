; The per-user installer. packing.py defines VERSION, TREE, CONTENTS, LIBRARY, KILOBYTES, TARGET and COMPRESS.
; Each build gets a new folder, and the shortcuts move only when it is complete. So a failure leaves the old one working.
Target amd64-unicode
!if ${COMPRESS}
  SetCompressor /SOLID lzma
!else
  SetCompress off
!endif
!include MUI2.nsh
!include WinVer.nsh

!define KEY "Software\Microsoft\Windows\CurrentVersion\Uninstall\PBJ"
!define START "-m pbj_rules.cli.desktop"
; In each build's folder: what was installed there. Nothing else is ever removed.
!define LIST "isi-pemasangan.txt"
!define PINNED "$QUICKLAUNCH\User Pinned\TaskBar\PBJ.lnk"
!define DATA "$PROFILE\PBJ"

Name "PBJ"
Caption "Pasang PBJ ${VERSION}"
UninstallCaption "Hapus PBJ"
BrandingText "PBJ ${VERSION}"
OutFile "${TARGET}"
RequestExecutionLevel user
ManifestDPIAware true
InstallDir "$LOCALAPPDATA\Programs\PBJ"
InstallDirRegKey HKCU "${KEY}" InstallLocation
AllowSkipFiles off

Var Build ; the folder of the build that is being installed, and its name
Var BuildName

!define MUI_ICON "${TREE}/pbj.ico"
!define MUI_UNICON "${TREE}/pbj.ico"
!define MUI_WELCOMEFINISHPAGE_BITMAP "${NSISDIR}/Contrib/Graphics/Wizard/nsis3-metro.bmp"
!define MUI_UNWELCOMEFINISHPAGE_BITMAP "${MUI_WELCOMEFINISHPAGE_BITMAP}"
!define MUI_WELCOMEPAGE_TITLE "Pasang PBJ"
!define MUI_WELCOMEPAGE_TEXT "PBJ menyusun naskah pengadaan barang/jasa. Program ini dipasang hanya untuk Anda, \
  tanpa hak administrator.$\n$\nData kantor disimpan terpisah, di$\n${DATA}$\n$\nBila PBJ sudah terpasang, \
  programnya diganti dan datanya tetap ada.$\n$\nKlik Pasang untuk memulai."
!insertmacro MUI_PAGE_WELCOME
!define MUI_PAGE_HEADER_TEXT "Memasang PBJ"
!define MUI_PAGE_HEADER_SUBTEXT "Tunggu sampai semua berkas tersalin."
!define MUI_INSTFILESPAGE_ABORTHEADER_TEXT "PBJ gagal dipasang"
!define MUI_INSTFILESPAGE_ABORTHEADER_SUBTEXT "Data Anda dan versi sebelumnya tidak berubah."
!insertmacro MUI_PAGE_INSTFILES
!define MUI_FINISHPAGE_TITLE "PBJ sudah terpasang"
!define MUI_FINISHPAGE_TEXT "Untuk memulainya, klik dua kali ikon PBJ di desktop, atau pilih PBJ di menu Start. \
  Halamannya terbuka di peramban."
!define MUI_FINISHPAGE_RUN
!define MUI_FINISHPAGE_RUN_TEXT "Mulai PBJ sekarang"
!define MUI_FINISHPAGE_RUN_FUNCTION StartProgram
!define MUI_FINISHPAGE_NOREBOOTSUPPORT
!insertmacro MUI_PAGE_FINISH

!define MUI_PAGE_HEADER_TEXT "Hapus PBJ"
!define MUI_PAGE_HEADER_SUBTEXT "Hanya programnya yang dihapus."
!define MUI_UNCONFIRMPAGE_TEXT_TOP "Data kantor, naskah yang sudah terbit, dan cadangan tetap ada di ${DATA}"
!define MUI_UNCONFIRMPAGE_TEXT_LOCATION "Program:"
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!define MUI_FINISHPAGE_TITLE "PBJ sudah dihapus"
!define MUI_FINISHPAGE_TEXT "Data kantor tetap ada di$\n${DATA}$\n$\nBila PBJ dipasang lagi, data itu langsung terbuka."
!insertmacro MUI_UNPAGE_FINISH
!insertmacro MUI_LANGUAGE Indonesian
InstallButtonText "&Pasang"
UninstallButtonText "&Hapus"

; Calls a function with each build's folder in $0. The function leaves $8 and $9 alone.
!macro ForEachBuild FUNCTION
  FindFirst $8 $9 "$INSTDIR\*"
  ${DoWhile} $9 != ""
    StrCpy $0 "$INSTDIR\$9"
    ${If} $9 != "."
    ${AndIf} $9 != ".."
    ${AndIf} ${FileExists} "$0\${LIST}"
      Call ${FUNCTION}
    ${EndIf}
    FindNext $8 $9
  ${Loop}
  FindClose $8
!macroend

; NSIS wants the uninstaller's functions apart, with `un.` before their names.
!macro SharedFunctions UN
  ; Sets $1 to 1 if the build in $0 runs: Windows lets nobody write to a loaded DLL.
  Function ${UN}DetectUse
    StrCpy $1 0
    FindFirst $2 $3 "$0\python3??.dll"
    ${DoWhile} $3 != ""
      System::Call 'kernel32::CreateFileW(w "$0\$3", i 0x40000000, i 7, p 0, i 3, i 0, p 0) p .r4 ?e'
      Pop $5
      ${If} $4 <> -1
        System::Call 'kernel32::CloseHandle(p r4)'
      ${ElseIf} $5 = 32 ; a sharing violation
        StrCpy $1 1
      ${EndIf}
      FindNext $2 $3
    ${Loop}
    FindClose $2
  FunctionEnd

  Function ${UN}AwaitStop
    ${Do}
      Call ${UN}DetectUse
      ${IfThen} $1 = 0 ${|} Return ${|}
      ${If} ${Cmd} `MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION "PBJ masih berjalan, jadi belum ada yang diubah.$\n$\n\
        Buka PBJ lewat ikonnya, dan klik “Hentikan PBJ” di halamannya. Lalu coba lagi." /SD IDCANCEL IDCANCEL`
        SetErrorLevel 2
        Quit
      ${EndIf}
    ${Loop}
  FunctionEnd

  ; Removes the build in $0. If a file resists, the list stays, so that the next installer finishes the job.
  Function ${UN}RemoveBuild
    StrCpy $1 0
    FileOpen $2 "$0\${LIST}" r
    ${Do}
      FileReadUTF16LE $2 $3
      StrCpy $3 $3 -2
      ${IfThen} $3 == "" ${|} ${Break} ${|}
      StrCpy $4 $3 1 -1
      ClearErrors
      ${If} $4 == "\"
        RMDir "$0\$3"
      ${Else}
        Delete "$0\$3"
        ${IfThen} ${Errors} ${|} StrCpy $1 1 ${|}
      ${EndIf}
    ${Loop}
    FileClose $2
    ${If} $1 = 0
      Delete "$0\${LIST}"
      RMDir $0
    ${EndIf}
  FunctionEnd
!macroend
!insertmacro SharedFunctions ""
!insertmacro SharedFunctions "un."

!macro WriteShortcut PATH
  CreateShortcut "${PATH}" "$Build\pythonw.exe" "${START}" "$Build\pbj.ico" 0 SW_SHOWNORMAL "" "Naskah pengadaan barang/jasa"
!macroend

Function .onInit
  ${IfNot} ${AtLeastWin10}
    MessageBox MB_OK|MB_ICONSTOP "PBJ memerlukan Windows 10 atau yang lebih baru." /SD IDOK
    Abort
  ${EndIf}
  ; Two at once would each remove the other's build.
  System::Call 'kernel32::CreateMutexW(p 0, i 0, w "pbj-rules-pemasang") p .r0 ?e'
  Pop $0
  ${If} $0 = 183
    MessageBox MB_OK|MB_ICONEXCLAMATION "Pemasang PBJ sudah terbuka. Lanjutkan di jendela itu." /SD IDOK
    Abort
  ${EndIf}
FunctionEnd

Function RemoveOldBuild
  Call DetectUse ; it may have been started while we copied
  ${If} $0 != $Build
  ${AndIf} $1 = 0
    Call RemoveBuild
  ${EndIf}
FunctionEnd

Function .onInstFailed
  ${If} $Build != ""
    SetOutPath $PROFILE
    StrCpy $0 $Build
    Call RemoveBuild
  ${EndIf}
FunctionEnd

Function StartProgram
  Exec '"$Build\pythonw.exe" ${START}'
FunctionEnd

Section
  !insertmacro ForEachBuild AwaitStop
  StrCpy $BuildName "${VERSION}"
  StrCpy $0 1
  ${DoWhile} ${FileExists} "$INSTDIR\$BuildName"
    IntOp $0 $0 + 1
    StrCpy $BuildName "${VERSION}-$0"
  ${Loop}
  StrCpy $Build "$INSTDIR\$BuildName"

  DetailPrint "Menyalin program…"
  SetDetailsPrint none
  SetOutPath $Build
  File "/oname=${LIST}" "${CONTENTS}"
  File /r "${TREE}/*"
  WriteUninstaller "$INSTDIR\hapus.exe"

  ; The shortcuts' working folder. The browser inherits it, and would keep the program's from being removed.
  SetOutPath $PROFILE
  ClearErrors
  FileOpen $0 "$INSTDIR\pbj.cmd" w
  FileWrite $0 '@"%~dp0$BuildName\python.exe" -m pbj_rules.cli.main %*$\r$\n'
  FileClose $0
  !insertmacro WriteShortcut "$SMPROGRAMS\PBJ.lnk"
  !insertmacro WriteShortcut "$DESKTOP\PBJ.lnk"
  ${If} ${FileExists} "${PINNED}"
    !insertmacro WriteShortcut "${PINNED}"
  ${EndIf}
  WriteRegStr HKCU "${KEY}" DisplayName "PBJ"
  WriteRegStr HKCU "${KEY}" DisplayVersion "${VERSION}"
  WriteRegStr HKCU "${KEY}" DisplayIcon "$Build\pbj.ico"
  WriteRegStr HKCU "${KEY}" InstallLocation $INSTDIR
  WriteRegStr HKCU "${KEY}" UninstallString '"$INSTDIR\hapus.exe"'
  WriteRegStr HKCU "${KEY}" QuietUninstallString '"$INSTDIR\hapus.exe" /S'
  WriteRegDWORD HKCU "${KEY}" EstimatedSize ${KILOBYTES}
  WriteRegDWORD HKCU "${KEY}" NoModify 1
  WriteRegDWORD HKCU "${KEY}" NoRepair 1
  ${If} ${Errors} ; a shortcut may still lead to an old build, so those stay
    MessageBox MB_OK|MB_ICONEXCLAMATION "PBJ terpasang di $Build, tetapi tidak semua pintasannya dapat ditulis.$\n$\n\
      Mulailah dari menu Start. Bila PBJ tidak ada di sana, izinkan pemasang ini di antivirus, lalu ulangi." /SD IDOK
    SetErrorLevel 3
  ${Else}
    !insertmacro ForEachBuild RemoveOldBuild
  ${EndIf}
SectionEnd

Function un.ReportLeftovers
  MessageBox MB_OK|MB_ICONEXCLAMATION "Sebagian berkas di $0 sedang dipakai program lain dan tidak terhapus. \
    Hapuslah folder itu nanti." /SD IDOK
  SetErrorLevel 3
FunctionEnd

Section Uninstall
  !insertmacro ForEachBuild un.AwaitStop
  DetailPrint "Menghapus program…"
  SetDetailsPrint none
  SetOutPath $PROFILE
  Delete "$DESKTOP\PBJ.lnk"
  Delete "$SMPROGRAMS\PBJ.lnk"
  !insertmacro ForEachBuild un.RemoveBuild
  !insertmacro ForEachBuild un.ReportLeftovers
  Delete "$INSTDIR\pbj.cmd"
  Delete "$INSTDIR\hapus.exe"
  RMDir $INSTDIR
  DeleteRegKey HKCU "${KEY}"
SectionEnd
