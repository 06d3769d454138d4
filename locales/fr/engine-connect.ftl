close-page = Vous pouvez fermer cette page et revenir à Sendoff.
not-found = Page introuvable.
