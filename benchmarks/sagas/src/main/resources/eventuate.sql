-- The tables that Eventuate Tram, its sagas and its CDC service expect.
CREATE SCHEMA eventuate;
SET search_path = eventuate;
CREATE TABLE message (id varchar(1000) PRIMARY KEY, destination text NOT NULL, headers text NOT NULL, payload text NOT NULL,
    published smallint DEFAULT 0, message_partition smallint, creation_time bigint);
CREATE INDEX ON message (published, id);
CREATE TABLE received_messages (consumer_id varchar(1000), message_id varchar(1000), creation_time bigint,
    published smallint DEFAULT 0, PRIMARY KEY (consumer_id, message_id));
CREATE TABLE cdc_monitoring (reader_id varchar(1000) PRIMARY KEY, last_time bigint);
CREATE TABLE offset_store (client_name varchar(255) PRIMARY KEY, serialized_offset varchar(255));
CREATE TABLE saga_instance (saga_type varchar(255), saga_id varchar(100), state_name varchar(100) NOT NULL,
    last_request_id varchar(100), end_state boolean, compensating boolean, failed boolean,
    saga_data_type varchar(1000) NOT NULL, saga_data_json varchar(1000) NOT NULL, PRIMARY KEY (saga_type, saga_id));
CREATE TABLE saga_instance_participants (saga_type varchar(255), saga_id varchar(100), destination varchar(100),
    resource varchar(100), PRIMARY KEY (saga_type, saga_id, destination, resource));
CREATE TABLE saga_lock_table (target varchar(100) PRIMARY KEY, saga_type varchar(255) NOT NULL, saga_id varchar(100) NOT NULL);
CREATE TABLE saga_stash_table (message_id varchar(100) PRIMARY KEY, target varchar(100) NOT NULL, saga_type varchar(255) NOT NULL,
    saga_id varchar(100) NOT NULL, message_headers varchar(1000) NOT NULL, message_payload varchar(1000) NOT NULL);
RESET search_path;

-- Newer servers load only the output plug-ins that this setting lists.
DO $$
BEGIN
    IF EXISTS (SELECT FROM pg_settings WHERE name = 'output_plugin_libraries') THEN
        ALTER ROLE postgres SET output_plugin_libraries = wal2json;
        SET output_plugin_libraries = wal2json;
    END IF;
END $$;
