-- A message that is handled twice violates the primary key.
CREATE TABLE effect (
    feature text NOT NULL,
    id      uuid NOT NULL,
    PRIMARY KEY (feature, id)
);
