-- Slow answers of participants, at most two a second for each topic and instance. A command that was sent no earlier
-- than sent_at was still waiting behind another at answered_at.
CREATE TABLE IF NOT EXISTS saga_answer (
    topic       text        NOT NULL,  -- of the command
    answered_at timestamptz NOT NULL,
    sent_at     timestamptz NOT NULL,
    PRIMARY KEY (topic, answered_at, sent_at)
);

-- Sagas that scans leave alone while their command waits behind others.
CREATE TABLE IF NOT EXISTS saga_queued (
    saga_id      uuid        NOT NULL REFERENCES saga_instance ON DELETE CASCADE,
    topic        text        NOT NULL,
    sent_at      timestamptz NOT NULL,
    hidden_until timestamptz NOT NULL,  -- the saga's wake_at, unless the saga has moved on
    PRIMARY KEY (saga_id, topic)
);
CREATE INDEX IF NOT EXISTS saga_queued_order ON saga_queued (topic, sent_at);
