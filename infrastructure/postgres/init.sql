-- Run once as superuser on an empty server. Creates a database and an owner for each service, and the relay's role.
-- Each password is the name of its role. ./highwater up and a secured platform replace them: see docs/security.md.
CREATE ROLE relay LOGIN REPLICATION PASSWORD 'relay';
-- PostgreSQL would log ten lines for each new stream. The relay gets the errors of its sessions, and logs them itself.
ALTER ROLE relay SET log_min_messages = fatal;

CREATE ROLE orders LOGIN PASSWORD 'orders';
CREATE DATABASE orders OWNER orders;

CREATE ROLE inventory LOGIN PASSWORD 'inventory';
CREATE DATABASE inventory OWNER inventory;

CREATE ROLE payments LOGIN PASSWORD 'payments';
CREATE DATABASE payments OWNER payments;

CREATE ROLE sagas LOGIN PASSWORD 'sagas';
CREATE DATABASE sagas OWNER sagas;

CREATE ROLE notifications LOGIN PASSWORD 'notifications';
CREATE DATABASE notifications OWNER notifications;
