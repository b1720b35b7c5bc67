-- A message can have an id of 128 characters, and it is the correlation and the cause of the messages that follow.
ALTER TABLE outbox_event
    ALTER COLUMN correlation_id TYPE varchar(128),
    ALTER COLUMN causation_id TYPE varchar(128);
