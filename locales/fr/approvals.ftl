title = Approbations
step-state-later = à venir
step-state-open = en attente
step-state-met = approuvé
step-state-stuck = bloqué
asks-you = à vous
approved-by = Approuvé par { $names }
waits = Attend { $who }
so-many = Approbations : { $done } sur { $needed }
some-of = { $count } personnes ({ $who })
of-role-owner = un propriétaire
of-role-administrator = un administrateur
of-role-approver = un approbateur
of-role-creator = un rédacteur
of-role-viewer = un lecteur
of-role-own = un rôle supprimé
of-role-guest = un invité
or = ou
and = et
deadline = Échéance : { $when }
overdue-since = Échéance dépassée : { $when }
stuck = Cette étape n’a plus d’approbateur. Un responsable des circuits d’approbation doit en ajouter un.
panel = Approbation
will-need = Une fois programmé, ce post devra être approuvé par { $steps }.
needed-step = { $who } ({ $name })
then = , puis par{ " " }
beside-that = , ainsi que par{ " " }
waiting = En attente d’approbation
waits-for = En attente : { $steps }
changes-requested = Des corrections sont demandées. Modifiez le post, puis confirmez pour le soumettre de nouveau.
held = Suspendu par { $names }. Il ne partira qu’une fois la suspension levée.
rejected = Ce post a été refusé et ne partira pas. Modifiez-le et soumettez-le de nouveau, ou déprogrammez-le.
approved-unnamed = Approuvé
overridden = { $name } a forcé l’approbation
own-work = Vous ne pouvez pas approuver votre propre post.
reads-only = Votre accès est en lecture seule. Vous pouvez vous prononcer sur ce post si on vous le demande, mais pas le modifier.
offline = Vous êtes hors ligne. Votre décision sera envoyée à la reconnexion et ne vaudra que si le post n’a pas changé.
said = Décisions
earlier = sur une version antérieure
guests = E-mails aux invités
guest-mailed = E-mail envoyé à { $name } ({ $when })
guest-opened = ouvert ({ $when })
guest-not-opened = pas encore ouvert
guest-without-link = { $name } ne peut pas répondre : son lien a été révoqué.
guest-without-email = Impossible de solliciter { $name } : ce serveur n’envoie pas d’e-mails. Retirez cette personne du circuit et utilisez « Envoyer au client ».
ask-again = Renvoyer
said-asked-again = Envoi d’un nouvel e-mail à { $name }
revoke-link = Révoquer le lien envoyé à { $name }
said-link-revoked = Lien révoqué pour { $name }
approve = Approuver
request = Faire corriger
hold = Suspendre…
reject = Refuser…
override- = Forcer l’approbation…
withdraw-approve = Retirer mon approbation
withdraw-hold = Lever ma suspension
withdraw-decision = Retirer ma décision
more = Autres décisions
ask-title-approve = Approuver
ask-title-request-changes = Demander des corrections
ask-title-reject = Refuser
ask-title-hold = Suspendre
ask-title-override = Forcer l’approbation
ask-what-request-changes = Le post retourne à son auteur avec votre remarque.
ask-what-reject = Le post ne partira pas. Son auteur peut le modifier et le soumettre de nouveau.
ask-what-hold = Le post ne partira pas avant que vous leviez la suspension. Aucune correction n’est demandée, et les approbations sont conservées.
ask-what-override = Le post partira sans toutes ses approbations. Votre nom et votre motif sont consignés.
note-request-changes = Que faut-il changer ?
note-override = Motif
note-optional = Remarque
note-missing = Expliquez votre décision en quelques mots.
note-long = 2 000 caractères maximum.
done-offline = Votre décision sera envoyée à la reconnexion et ne vaudra que si le post n’a pas changé.
left =
    { $count ->
        [one] Post « { $title } » ignoré : { $why }
       *[other] { $count } posts ignorés, dont « { $title } » : { $why }
    }
withdrawn = Décision retirée
not-saved = Vos modifications sont en cours d’enregistrement. Réessayez dans un instant.
mine = À vous de décider
others = En attente des autres
on-hold = Suspendus
sent-back = Retournés
to-approve = À approuver
list = Posts en attente d’approbation
waits-for-me =
    { $count ->
        [0] Rien à approuver
        [one] { $count } post vous attend
       *[other] { $count } posts vous attendent
    }
nothing = Rien à approuver
nothing-what = Les posts qui attendent votre approbation s’affichent ici, par ordre d’échéance.
no-chains = Aucune approbation requise
no-chains-what = Avec un circuit d’approbation, les posts ne partent qu’avec l’accord des bonnes personnes. Créez-en un dans Paramètres > Équipe.
signed-by = Par { $name }
signed-when = Soumis par { $name }, { $when }
due = échéance : { $when }
overdue = en retard
changed = modifié
time-field = Publication
goes-out = Publication : { $when }
open = Ouvrir dans Rédaction
own-text = texte personnalisé
enlarge-images =
    { $count ->
        [one] Agrandir l’image
       *[other] Agrandir les { $count } images
    }
shrink-images = Réduire
choose-one = Sélectionnez un post à gauche pour le relire.
picked =
    { $count ->
        [one] { $count } post sélectionné
       *[other] { $count } posts sélectionnés
    }
picked-label = Actions sur les posts sélectionnés
pick-none = Désélectionner
approve-many =
    { $count ->
        [one] Approuver { $count } post ?
       *[other] Approuver { $count } posts ?
    }
approve-many-what = Vous approuvez chaque post en l’état. Pour annuler, il faudra retirer les approbations une par une.
verdict-approve =
    { $mine ->
        [true] Vous avez approuvé
       *[false] { $who } a approuvé
    }
verdict-request-changes =
    { $mine ->
        [true] Vous avez demandé des corrections
       *[false] { $who } a demandé des corrections
    }
verdict-reject =
    { $mine ->
        [true] Vous l’avez refusé
       *[false] { $who } l’a refusé
    }
verdict-hold =
    { $mine ->
        [true] Vous l’avez suspendu
       *[false] { $who } l’a suspendu
    }
verdict-override =
    { $mine ->
        [true] Vous avez forcé l’approbation
       *[false] { $who } a forcé l’approbation
    }
changed-since-approve =
    { $mine ->
        [true] Modifié depuis votre approbation
       *[false] Modifié depuis son approbation par { $who }
    }
changed-since-request-changes =
    { $mine ->
        [true] Modifié depuis votre demande de corrections
       *[false] Modifié depuis la demande de corrections faite par { $who }
    }
changed-since-reject =
    { $mine ->
        [true] Modifié depuis votre refus
       *[false] Modifié depuis son refus par { $who }
    }
changed-since-hold =
    { $mine ->
        [true] Modifié depuis que vous l’avez suspendu
       *[false] Modifié depuis sa suspension par { $who }
    }
changed-since-override =
    { $mine ->
        [true] Modifié depuis que vous avez forcé l’approbation
       *[false] Modifié depuis l’approbation forcée par { $who }
    }
changed-since-review = Modifié depuis la dernière relecture
subject-untitled = le post
subject-title = « { $title } »
subject-posts =
    { $count ->
        [one] { $count } post
       *[other] { $count } posts
    }
done-approve = Vous avez approuvé { $what }
done-request-changes = Corrections demandées pour { $what }
done-reject = Vous avez refusé { $what }
done-hold = Vous avez suspendu { $what }
done-override = Approbation forcée pour { $what }
