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

; Tauri's installer stops only the window. `sendoff serve` or an agent's `sendoff mcp` would keep their files from being replaced,
; and stopping them could cut a post off. Windows lets a running program's file be renamed, so they go on from a folder of their own.
!define SENDOFF_REPLACED "$INSTDIR\replaced"

; Leaves an unused copy under the file's name, so that nothing is missing if the user cancels at the next question.
!macro SENDOFF_FREE_FILE NAME
  ${If} ${FileExists} "$INSTDIR\${NAME}"
    Push $0
    ClearErrors
    FileOpen $0 "$INSTDIR\${NAME}" a
    ${If} ${Errors}
      CreateDirectory "${SENDOFF_REPLACED}"
      GetTempFileName $0 "${SENDOFF_REPLACED}"
      Delete $0
      ClearErrors
      Rename "$INSTDIR\${NAME}" $0
      ${IfNot} ${Errors}
        CopyFiles /SILENT $0 "$INSTDIR\${NAME}"
      ${EndIf}
    ${Else}
      FileClose $0
    ${EndIf}
    ClearErrors
    Pop $0
  ${EndIf}
!macroend

!macro SENDOFF_FREE_FILES
  ; what an earlier update left, unless it still runs
  RMDir /r "${SENDOFF_REPLACED}"
  !insertmacro SENDOFF_FREE_FILE "sendoff.exe"
  !insertmacro SENDOFF_FREE_FILE "sendoff-llama-server.exe"
  !insertmacro SENDOFF_FREE_FILE "sendoff-whisper-cli.exe"
  ClearErrors
!macroend

!macro NSIS_HOOK_PREINSTALL
  ; a silent installation has no pages
  ${If} ${Silent}
    Call AvoidWorkspaceFolder
    SetOutPath $INSTDIR
  ${EndIf}
  !insertmacro SENDOFF_FREE_FILES
!macroend

!macro NSIS_HOOK_PREUNINSTALL
  !insertmacro SENDOFF_FREE_FILES
!macroend

!macro NSIS_HOOK_POSTUNINSTALL
  RMDir /r "${SENDOFF_REPLACED}"
  RMDir "$INSTDIR"
!macroend
