title = Machine backups
what = The machine has the only copy of the logins that you assigned to it. Let it back itself up every day, even while this computer is off.
asking = Asking the machine…
off = The machine isn’t backed up.
none-yet = There is no good backup of the machine yet. The first one starts within a minute of setup.
folder-hint = A folder on the machine, ideally on a USB or network drive.
key-text = Save the machine’s recovery key in a safe place. You need it to restore the machine. It replaces the machine’s earlier key, but not this computer’s.
restored = The machine was restored and sends nothing yet. Once the old one is off for good, run “sendoff-server machine call confirm_restore” on the new one.
