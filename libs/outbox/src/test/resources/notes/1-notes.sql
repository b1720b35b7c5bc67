CREATE TABLE note (text text);
INSERT INTO note VALUES ('first');
