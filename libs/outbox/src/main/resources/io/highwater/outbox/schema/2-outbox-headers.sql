-- The application's own headers, as a JSON object. A value is a string, or {"base64": "..."} for bytes.
ALTER TABLE outbox_event ADD COLUMN IF NOT EXISTS headers text;
