-- BCP 47 tags. NULL until a browser or the app names a language.
ALTER TABLE person ADD COLUMN language TEXT;
ALTER TABLE device ADD COLUMN language TEXT;
ALTER TABLE guest ADD COLUMN language TEXT;
