-- Adds the database and the role of a service to a server that is in use. The password is the name.
--   psql -U postgres -v name=gift_cards -f create-database.sql
-- A role without its database is left alone: that database waits for its restore.
\set ON_ERROR_STOP on
SELECT NOT EXISTS (SELECT FROM pg_roles WHERE rolname = :'name') AS is_new \gset
\if :is_new
SELECT format('CREATE DATABASE %I', :'name') WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = :'name') \gexec
BEGIN;
CREATE ROLE :"name" LOGIN PASSWORD :'name';
ALTER DATABASE :"name" OWNER TO :"name";
COMMIT;
\echo created the database :name
\endif
