-- The audit of repairs, one row for each that has changed something.
CREATE TABLE ledger_repair (
    number   bigint       GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    at       timestamptz  NOT NULL DEFAULT now(),
    ledger   varchar(32)  NOT NULL,
    key      varchar(128) NOT NULL,
    change   text         NOT NULL,
    operator varchar(128) NOT NULL,
    reason   text         NOT NULL
);

-- A later limit in the log is one that a restore has lost.
ALTER TABLE customer ADD COLUMN limit_set_at timestamptz NOT NULL DEFAULT 'epoch';
