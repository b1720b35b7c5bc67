-- For the sums of the ledger of credits.
CREATE INDEX IF NOT EXISTS payment_of_user ON payment (user_id);
