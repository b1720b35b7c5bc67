-- Messages that wait for their time, and are then moved to the outbox. Only for highwater.outbox.scheduling.enabled.
-- A name keeps its row after the message was sent or cancelled, so that all changes of a name meet at one row lock.
CREATE TABLE outbox_scheduled_message (
    row_id              bigint       GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    name                varchar(256) UNIQUE,
    state               varchar(9)   NOT NULL DEFAULT 'WAITING' CHECK (state IN ('WAITING', 'SENT', 'CANCELLED')),
    -- The state of the message that this one has replaced. Before PostgreSQL 18, an upsert cannot return old values.
    previous_state      varchar(9),
    due_at              timestamptz  NOT NULL,
    appended_at         timestamptz  NOT NULL DEFAULT clock_timestamp(),
    ended_at            timestamptz,
    -- Set when the outbox table has refused the message, as a constraint of your own can.
    retry_at            timestamptz,
    error               text,
    -- The columns of the outbox. Those after source are cleared when the message is sent or cancelled.
    id                  uuid         NOT NULL,
    source              varchar(64)  NOT NULL,
    topic               varchar(249),
    message_key         varchar(256),
    type                varchar(128),
    subject             varchar(256),
    payload             text,
    traceparent         varchar(64),
    tracestate          varchar(512),
    correlation_id      varchar(128),
    causation_id        varchar(128),
    headers             text,
    binary_topic        varchar(249),
    binary_key          varchar(1024),
    binary_content_type varchar(255)
-- Each poll steps over the index entries of sent messages until a vacuum removes them.
) WITH (autovacuum_vacuum_scale_factor = 0.02);

CREATE INDEX outbox_scheduled_message_due ON outbox_scheduled_message (due_at, appended_at) WHERE state = 'WAITING';
CREATE INDEX outbox_scheduled_message_retry ON outbox_scheduled_message (retry_at) WHERE retry_at IS NOT NULL;
CREATE INDEX outbox_scheduled_message_ended ON outbox_scheduled_message (ended_at) WHERE ended_at IS NOT NULL;
