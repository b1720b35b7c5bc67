-- The replay of a read model that has last handled the message. Null stands for the first build.
ALTER TABLE inbox_message ADD COLUMN IF NOT EXISTS replay_generation integer;

-- What remains of expired inbox rows: in the topic with this id, the group has finished the records from
-- first_offset up to passed_offset, and the inbox may lack those with a timestamp before forgotten_before.
ALTER TABLE inbox_position
    ADD COLUMN IF NOT EXISTS topic_id         text,
    ADD COLUMN IF NOT EXISTS first_offset     bigint NOT NULL DEFAULT 0,
    ADD COLUMN IF NOT EXISTS backfill_offset  bigint, -- becomes first_offset once the group has read from here up to that
    ADD COLUMN IF NOT EXISTS passed_offset    bigint NOT NULL DEFAULT 0,
    ADD COLUMN IF NOT EXISTS forgotten_before timestamptz;
UPDATE inbox_position
SET forgotten_before = least(now(), (SELECT min(received_at) FROM inbox_message) + interval '1 hour')
WHERE forgotten_before IS NULL;

-- The first build of each read model, with generation 0, and its replays. The rows stay as the audit.
CREATE TABLE IF NOT EXISTS inbox_replay (
    consumer           text        NOT NULL,
    generation         integer     NOT NULL,
    is_current         boolean     DEFAULT true, -- null once a later replay has begun
    operator           text        NOT NULL,
    reason             text        NOT NULL,
    missing_records    text        NOT NULL,     -- what the topics had lost; empty if they were whole
    dead_letters_until timestamptz,              -- the time of the latest dead letter that it replaces
    started_at         timestamptz NOT NULL DEFAULT clock_timestamp(),
    measured_at        timestamptz NOT NULL DEFAULT clock_timestamp(),
    finished_at        timestamptz,
    PRIMARY KEY (consumer, generation),
    UNIQUE (consumer, is_current)
);

-- How far the current generation has read.
CREATE TABLE IF NOT EXISTS inbox_progress (
    consumer     text     NOT NULL,
    topic        text     NOT NULL,
    partition    integer  NOT NULL,
    generation   integer  NOT NULL,
    topic_id     text     NOT NULL,
    start_offset bigint   NOT NULL,
    next_offset  bigint   NOT NULL,
    end_offset   bigint   NOT NULL,
    dead_offsets bigint[] NOT NULL, -- the dead letters that had never taken effect when it began
    PRIMARY KEY (consumer, topic, partition)
);
