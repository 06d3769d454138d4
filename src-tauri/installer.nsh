; Hooks for Tauri's NSIS installer.

; Tauri's default folder, %LOCALAPPDATA%\Sendoff, is also where workspaces are stored, and users delete a program's folder. A new
; installation goes to Programs instead. An existing one stays, because shortcuts, PATH and MCP clients name its files (ADR 196).
Function AvoidWorkspaceFolder
  ${If} $INSTDIR == "$LOCALAPPDATA\Sendoff"
  ${AndIfNot} ${FileExists} "$INSTDIR\sendoff-desktop.exe"
    StrCpy $INSTDIR "$LOCALAPPDATA\Programs\Sendoff"
  ${EndIf}
FunctionEnd

; before the first page, so that the installer shows the folder that it will use
!define MUI_CUSTOMFUNCTION_GUIINIT AvoidWorkspaceFolder

!macro NSIS_HOOK_PREINSTALL
  ; a silent installation has no pages
  ${If} ${Silent}
    Call AvoidWorkspaceFolder
    SetOutPath $INSTDIR
  ${EndIf}
!macroend
