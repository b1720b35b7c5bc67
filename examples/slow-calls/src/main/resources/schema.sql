CREATE TABLE IF NOT EXISTS checked_address (
    customer text PRIMARY KEY,
    address  text NOT NULL,
    begun_at timestamptz NOT NULL,
    ended_at timestamptz NOT NULL DEFAULT clock_timestamp()
);
