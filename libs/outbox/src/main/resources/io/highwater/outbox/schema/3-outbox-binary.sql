-- A binary row holds a message that is not JSON with a text key. Its payload is Base64, and its topic is in
-- binary_topic. The column topic stays null, so that a relay that does not know these columns cannot send the row.
-- No statement here reads or rewrites rows.
ALTER TABLE outbox_event
    ALTER COLUMN topic DROP NOT NULL,
    ALTER COLUMN message_key DROP NOT NULL,
    ADD COLUMN IF NOT EXISTS binary_topic varchar(249),
    -- Base64, for a key that message_key cannot hold. Both are null for a record without a key.
    ADD COLUMN IF NOT EXISTS binary_key varchar(1024),
    -- Null for a tombstone, whose payload is empty.
    ADD COLUMN IF NOT EXISTS binary_content_type varchar(255),
    DROP CONSTRAINT IF EXISTS outbox_event_row_check,
    -- 900,000 bytes are 1,200,000 in Base64.
    ADD CONSTRAINT outbox_event_row_check CHECK (
        CASE WHEN topic IS NULL THEN binary_topic IS NOT NULL AND octet_length(payload) <= 1200000
            ELSE message_key IS NOT NULL AND octet_length(payload) <= 900000 END) NOT VALID;

-- The former limit is found by its definition, because PostgreSQL has chosen its name.
DO $$
DECLARE
    former name;
BEGIN
    FOR former IN SELECT conname FROM pg_constraint WHERE conrelid = 'outbox_event'::regclass
        AND pg_get_constraintdef(oid) = 'CHECK ((octet_length(payload) <= 900000))'
    LOOP
        EXECUTE format('ALTER TABLE outbox_event DROP CONSTRAINT %I', former);
    END LOOP;
END $$;
