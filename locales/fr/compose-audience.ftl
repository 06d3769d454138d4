title = Écrit pour
none = Aucune audience précise
banned = « { $phrase } » est une expression interdite pour ce persona.
avoided = Évitez « { $phrase } » pour { $audience }.
local = { $time } pour { $audience }
