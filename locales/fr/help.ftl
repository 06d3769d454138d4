title = Aide
contents = Sommaire
nothing-found = Aucun résultat. Essayez avec moins de mots, en anglais.
english-only = Le manuel n’existe qu’en anglais.
search-the-manual = Rechercher dans le manuel
help-and-user-guide = Aide et guide d’utilisation
