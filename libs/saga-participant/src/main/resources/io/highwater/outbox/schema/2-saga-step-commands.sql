-- The command that a step has answered, and where to. A repeated command then gets the reply without its handler.
ALTER TABLE saga_step ADD COLUMN IF NOT EXISTS command_id text,
                      ADD COLUMN IF NOT EXISTS reply_topic text;
