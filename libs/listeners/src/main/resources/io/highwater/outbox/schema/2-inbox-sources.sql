-- Source and id together name a message. A row without a source stands for its id from every source.
ALTER TABLE inbox_message ADD COLUMN IF NOT EXISTS source varchar(256);
