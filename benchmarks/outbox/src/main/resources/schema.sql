CREATE TABLE IF NOT EXISTS account (id integer PRIMARY KEY, version integer NOT NULL);

-- The table of Debezium's manual. Highwater and Spring Modulith create their own.
CREATE TABLE IF NOT EXISTS outbox (
    id            uuid         PRIMARY KEY,
    aggregatetype varchar(255) NOT NULL,
    aggregateid   varchar(255) NOT NULL,
    type          varchar(255) NOT NULL,
    payload       jsonb
);
