-- A row named try:STEP has a command_id once that step was tried. Its call is running until the time running_until,
-- which only the attempt with this id extends.
ALTER TABLE saga_step ADD COLUMN IF NOT EXISTS running_until timestamptz,
                      ADD COLUMN IF NOT EXISTS attempt_id uuid;
