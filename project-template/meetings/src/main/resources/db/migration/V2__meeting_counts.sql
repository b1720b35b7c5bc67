CREATE TABLE meeting_count (
    state    varchar(16) PRIMARY KEY,
    meetings bigint      NOT NULL
);
