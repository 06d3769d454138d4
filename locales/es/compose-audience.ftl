title = Dirigida a
none = Sin audiencia concreta
banned = «{ $phrase }» es una expresión prohibida para esta identidad.
avoided = Evita «{ $phrase }» con { $audience }.
local = { $time } para { $audience }
