### The menu bar on macOS, in the words of the system’s own apps.

about = About Sendoff
services = Services
hide = Hide Sendoff
hide-others = Hide Others
show-all = Show All
quit = Quit Sendoff
edit = Edit
undo = Undo
redo = Redo
cut = Cut
copy = Copy
paste = Paste
select-all = Select All
window = Window
minimise = Minimise
zoom = Zoom
full-screen = Full Screen
close = Close Window
