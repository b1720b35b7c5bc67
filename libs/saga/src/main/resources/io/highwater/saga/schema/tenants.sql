-- Only for an application with a Tenants bean, after the numbered scripts. Each tenant has its own business keys.
ALTER TABLE saga_instance ADD COLUMN IF NOT EXISTS tenant varchar(128) NOT NULL DEFAULT '';
ALTER TABLE saga_input ADD COLUMN IF NOT EXISTS tenant varchar(128) NOT NULL DEFAULT '';

-- The former key is found by its definition, because PostgreSQL has chosen its name.
DO $$
DECLARE
    former name;
BEGIN
    FOR former IN SELECT conname FROM pg_constraint WHERE conrelid = 'saga_instance'::regclass
        AND pg_get_constraintdef(oid) = 'UNIQUE (type, business_key)'
    LOOP
        EXECUTE format('ALTER TABLE saga_instance DROP CONSTRAINT %I, ADD UNIQUE (type, business_key, tenant)', former);
    END LOOP;
END $$;

CREATE INDEX IF NOT EXISTS saga_instance_tenant_due ON saga_instance (tenant, wake_at) WHERE wake_at IS NOT NULL;
CREATE INDEX IF NOT EXISTS saga_instance_tenant ON saga_instance (tenant, saga_id);
