-- A key belongs to its customer. The default is for instances of an earlier release that still run: they name none.
ALTER TABLE idempotency_key ADD COLUMN user_id varchar(128) NOT NULL DEFAULT '';
UPDATE idempotency_key SET user_id = coalesce(response::json ->> 'userId', '');
ALTER TABLE idempotency_key DROP CONSTRAINT idempotency_key_pkey, ADD PRIMARY KEY (key, user_id);
