-- The business key of the step's saga, by which an erasure finds the reply. An erased step keeps its reply_id.
ALTER TABLE saga_step ADD COLUMN IF NOT EXISTS business_key text;
