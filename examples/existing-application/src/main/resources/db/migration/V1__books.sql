CREATE TABLE book (id bigint PRIMARY KEY, copies integer NOT NULL);
CREATE TABLE book_readers (book_id bigint NOT NULL REFERENCES book, readers text NOT NULL);

INSERT INTO book VALUES (1, 100), (2, 0);
