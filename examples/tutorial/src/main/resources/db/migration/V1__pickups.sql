CREATE TABLE pickup (
    order_id uuid PRIMARY KEY,
    pieces   integer NOT NULL
);
