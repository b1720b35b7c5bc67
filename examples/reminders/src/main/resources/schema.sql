CREATE TABLE IF NOT EXISTS appointment (
    id           text        PRIMARY KEY,
    starts_at    timestamptz NOT NULL,
    -- Whether the reminder of an earlier start has gone out. The outbox knows only of the latest one.
    was_reminded boolean     NOT NULL DEFAULT false
);
