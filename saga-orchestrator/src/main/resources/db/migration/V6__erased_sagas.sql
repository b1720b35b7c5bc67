-- The sagas that an erasure has deleted. Without this row, reconcile would take one for lost, and rebuild it from the log.
CREATE TABLE erased_saga (
    type         varchar(32)  NOT NULL,
    business_key varchar(128) NOT NULL,
    saga_id      uuid         NOT NULL,
    PRIMARY KEY (type, business_key)
);
