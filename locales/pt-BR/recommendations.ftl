title = Recomendações
sample = com dados de exemplo
dismiss = Dispensar
dismissed = Dispensada.
undo = Desfazer
drafted = Rascunho criado.
