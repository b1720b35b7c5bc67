-- The newest orders of a status are the end of its part of this index, however rare the status is.
CREATE INDEX orders_in_status ON orders (status, id);
