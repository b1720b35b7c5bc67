-- Gives the table the form that the service defaults expect. All keys so far are those of one endpoint.
ALTER TABLE idempotency_key ADD COLUMN target text NOT NULL DEFAULT 'POST /orders';

-- Instances without V5 may have stored keys after it had run, which name their customer only in the response.
UPDATE idempotency_key unowned SET user_id = coalesce(response::json ->> 'userId', '')
WHERE user_id = '' AND NOT EXISTS (
    SELECT FROM idempotency_key owned WHERE owned.key = unowned.key AND owned.user_id = unowned.response::json ->> 'userId');
