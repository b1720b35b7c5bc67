-- Language and event are empty in the deliveries of an earlier release, which therefore keep their text.
ALTER TABLE delivery
    ADD COLUMN language      varchar(64) NOT NULL DEFAULT '', -- of subject and body
    ADD COLUMN event         text        NOT NULL DEFAULT '', -- as JSON, to write them in another language
    ADD COLUMN put_off_after integer     NOT NULL DEFAULT 0;  -- attempts that it had when it was last put off

-- Events up to this time make no deliveries. It stays when the user chooses channels again.
ALTER TABLE preference ADD COLUMN erased_at timestamptz;

-- The key of an advisory lock, because a user with the default preferences has no row to lock.
CREATE FUNCTION erasure_lock(user_id text) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
    SELECT hashtextextended('erasure of ' || user_id, 0)
$$;

-- Waits for a running erasure of the user, and makes the next one wait for this transaction. A single statement would
-- return the row as it was before the wait.
CREATE FUNCTION lock_preference(id text, OUT version bigint, OUT erased_at timestamptz) LANGUAGE plpgsql AS $$
BEGIN
    PERFORM pg_advisory_xact_lock_shared(erasure_lock(id));
    SELECT p.version, p.erased_at INTO version, erased_at FROM preference p WHERE p.user_id = id;
END $$;

-- Only its delivery says whose a message of the stand-in is, so it must not outlive that. This is no foreign key,
-- because an instance of an earlier release would repeat a refused insert for ever.
CREATE FUNCTION delete_stand_in_message() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM stand_in_message WHERE channel = OLD.channel AND delivery_id = OLD.id;
    RETURN NULL;
END $$;

CREATE TRIGGER delete_stand_in_message AFTER DELETE ON delivery FOR EACH ROW EXECUTE FUNCTION delete_stand_in_message();

-- A fault can outlive the contact that it was set for. The erasure of that user must still find it.
ALTER TABLE stand_in_fault ADD COLUMN user_id varchar(128);

CREATE FUNCTION note_user_of_fault() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE stand_in_fault SET user_id = OLD.user_id WHERE channel = OLD.channel AND address = OLD.address;
    RETURN NULL;
END $$;

CREATE TRIGGER note_user_of_fault AFTER DELETE ON contact FOR EACH ROW EXECUTE FUNCTION note_user_of_fault();
