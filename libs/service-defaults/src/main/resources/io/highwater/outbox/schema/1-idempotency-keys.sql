-- The results of requests with an Idempotency-Key. The response is absent only while its request runs.
CREATE TABLE idempotency_key (
    key         varchar(200) NOT NULL,
    user_id     text         NOT NULL,
    target      text         NOT NULL,
    fingerprint char(64)     NOT NULL,
    response    text,
    created_at  timestamptz  NOT NULL DEFAULT now(),
    PRIMARY KEY (key, user_id)
);
CREATE INDEX idempotency_key_created_at ON idempotency_key (created_at);
