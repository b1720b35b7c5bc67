CREATE TABLE booking (
    order_id uuid        PRIMARY KEY,
    state    varchar(16) NOT NULL
);
