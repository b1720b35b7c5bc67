-- The elements of ForEach steps, until their saga ends. Their statuses are in the saga's state.
CREATE TABLE IF NOT EXISTS saga_element (
    saga_id   uuid    NOT NULL REFERENCES saga_instance ON DELETE CASCADE,
    step      text    NOT NULL,  -- empty for the exact form of the saga's data, while elements are awaited
    position  integer NOT NULL,  -- in the step's list, from 0
    value     text    NOT NULL,  -- JSON as it was written
    types     text    NOT NULL,  -- JSON: by pointer, the classes of values in fields that declare none
    has_reply boolean NOT NULL,  -- whether the reply to its action has changed it
    PRIMARY KEY (saga_id, step, position)
);
