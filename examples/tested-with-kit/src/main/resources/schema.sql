CREATE TABLE IF NOT EXISTS loan (
    book   text PRIMARY KEY,
    reader text NOT NULL
);
