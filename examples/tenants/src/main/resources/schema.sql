CREATE TABLE IF NOT EXISTS note (
    id      uuid PRIMARY KEY,
    clinic  text NOT NULL,
    visit   text NOT NULL,
    what    text NOT NULL,
    address text NOT NULL
);
