-- Message ids already handled, per consumer.
CREATE TABLE inbox_message (
    consumer    varchar(64)  NOT NULL,
    message_id  varchar(128) NOT NULL,
    received_at timestamptz  NOT NULL DEFAULT now(),
    PRIMARY KEY (consumer, message_id)
);
CREATE INDEX inbox_message_received_at ON inbox_message (received_at);
