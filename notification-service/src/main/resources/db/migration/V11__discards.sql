-- An operator may also give parked deliveries up. That is audited like a redrive, with a rate of 0.
ALTER TABLE redrive ADD COLUMN action varchar(16) NOT NULL DEFAULT 'REDRIVE';
