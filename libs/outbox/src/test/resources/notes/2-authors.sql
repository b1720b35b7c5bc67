ALTER TABLE note ADD author text DEFAULT 'unknown';
