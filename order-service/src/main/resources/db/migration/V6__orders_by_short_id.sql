-- The log names an order by the last six characters of its id.
CREATE INDEX orders_by_short_id ON orders (right(id::text, 6));
