-- Only for an application with a Tenants bean, after the numbered scripts. Each tenant has its own names.
ALTER TABLE outbox_scheduled_message ADD COLUMN IF NOT EXISTS tenant varchar(128) NOT NULL DEFAULT '';
ALTER TABLE outbox_scheduled_action ADD COLUMN IF NOT EXISTS tenant varchar(128) NOT NULL DEFAULT '';

-- The former key is found by its definition, because PostgreSQL has chosen its name.
DO $$
DECLARE
    former name;
BEGIN
    FOR former IN SELECT conname FROM pg_constraint WHERE conrelid = 'outbox_scheduled_message'::regclass
        AND pg_get_constraintdef(oid) = 'UNIQUE (name)'
    LOOP
        EXECUTE format('ALTER TABLE outbox_scheduled_message DROP CONSTRAINT %I, ADD UNIQUE (name, tenant)', former);
    END LOOP;
END $$;

CREATE INDEX IF NOT EXISTS outbox_scheduled_message_by_tenant ON outbox_scheduled_message (tenant, state, due_at, row_id)
    WHERE ended_at IS NULL;
