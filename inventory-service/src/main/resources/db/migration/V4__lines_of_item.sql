-- For the sums of the ledger of stock.
CREATE INDEX IF NOT EXISTS reservation_line_of_item ON reservation_line (sku);
