title = Escrito para
none = Sem público específico
banned = “{ $phrase }” é uma expressão proibida para esta persona.
avoided = Evite “{ $phrase }” para { $audience }.
local = { $time } para { $audience }
