-- The version of the definition that a saga started with, and that definition's steps. Where the outline is empty,
-- only the names of the steps are known, from the state. Harmless if it was applied by hand before.
ALTER TABLE saga_instance
    ADD COLUMN IF NOT EXISTS version integer NOT NULL DEFAULT 1,
    ADD COLUMN IF NOT EXISTS outline text    NOT NULL DEFAULT '';
