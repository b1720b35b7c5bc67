-- Recurring schedules, pausing, and the audit of operators' actions. No statement rewrites rows.
ALTER TABLE outbox_scheduled_message
    -- A cron expression followed by its zone, or an ISO 8601 interval. due_at is then the next occurrence.
    ADD COLUMN recurrence      text,
    ADD COLUMN missed          varchar(9),
    -- Whether the schedule is a bean. Only an instance that has this bean sends it.
    ADD COLUMN declared        boolean NOT NULL DEFAULT false,
    -- How far the test kit has brought due_at forward. The calendar of the schedule is ahead by this much.
    ADD COLUMN advanced_micros bigint  NOT NULL DEFAULT 0;

-- The former check is found by its definition, because PostgreSQL has chosen its name.
DO $$
DECLARE
    former name;
BEGIN
    FOR former IN SELECT conname FROM pg_constraint WHERE conrelid = 'outbox_scheduled_message'::regclass
        AND pg_get_constraintdef(oid) LIKE 'CHECK (((state)::text = ANY %'
    LOOP
        EXECUTE format('ALTER TABLE outbox_scheduled_message DROP CONSTRAINT %I', former);
    END LOOP;
END $$;

-- A recurring row is never WAITING, so an instance of an earlier version cannot send it once and end it.
ALTER TABLE outbox_scheduled_message ADD CONSTRAINT outbox_scheduled_message_state CHECK (
    CASE WHEN recurrence IS NULL THEN state IN ('WAITING', 'PAUSED', 'SENT', 'CANCELLED')
        ELSE state IN ('RECURRING', 'PAUSED') END) NOT VALID;

CREATE INDEX outbox_scheduled_message_by_state ON outbox_scheduled_message (state, due_at, row_id) WHERE ended_at IS NULL;
-- The unique index of the names has the database's collation, which cannot find a prefix.
CREATE INDEX outbox_scheduled_message_by_name ON outbox_scheduled_message (name COLLATE "C")
    WHERE ended_at IS NULL AND name IS NOT NULL;

CREATE TABLE outbox_scheduled_action (
    request_id uuid          PRIMARY KEY,
    taken_at   timestamptz   NOT NULL DEFAULT clock_timestamp(),
    action     varchar(8)    NOT NULL,
    row_id     bigint        NOT NULL,
    -- The name of the message, or else its type.
    label      varchar(256)  NOT NULL,
    operator   varchar(1000) NOT NULL,
    reason     varchar(1000) NOT NULL
);

CREATE INDEX outbox_scheduled_action_taken ON outbox_scheduled_action (taken_at);
