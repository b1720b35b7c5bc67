-- Only for an application with a Tenants bean, after the numbered scripts. Each tenant has its own steps.
ALTER TABLE saga_step ADD COLUMN IF NOT EXISTS tenant varchar(128) NOT NULL DEFAULT '';

-- The former key is found by its definition, because PostgreSQL has chosen its name.
DO $$
DECLARE
    former name;
BEGIN
    FOR former IN SELECT conname FROM pg_constraint WHERE conrelid = 'saga_step'::regclass
        AND pg_get_constraintdef(oid) = 'PRIMARY KEY (saga_id, step)'
    LOOP
        EXECUTE format('ALTER TABLE saga_step DROP CONSTRAINT %I, ADD PRIMARY KEY (saga_id, step, tenant)', former);
    END LOOP;
END $$;
