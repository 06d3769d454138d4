why = Enviar como um único post para { $networks }? As outras redes mantêm a thread.
too-much = Esta thread tem texto ou arquivos demais para um único post.
