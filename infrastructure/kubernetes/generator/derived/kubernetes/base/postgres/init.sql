-- For a server of your own: run it once as superuser. Creates a database and an owner for each service, and the relay's role.
-- No role can log in before it is given a password.
CREATE ROLE relay LOGIN REPLICATION;
-- PostgreSQL would log ten lines for each new stream. The relay gets the errors of its sessions, and logs them itself.
ALTER ROLE relay SET log_min_messages = fatal;
@databases@