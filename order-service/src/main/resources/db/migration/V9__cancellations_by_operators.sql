-- Who cancelled if it was not the customer, and why. The customer sees neither.
ALTER TABLE orders ADD COLUMN cancel_operator varchar(128),
                   ADD COLUMN cancel_note text;
