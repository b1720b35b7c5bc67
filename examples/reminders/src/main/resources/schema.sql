CREATE TABLE IF NOT EXISTS appointment (
    id        text        PRIMARY KEY,
    starts_at timestamptz NOT NULL
);
