package io.highwater.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.testing.kafka.Certificates;
import java.nio.file.Path;
import java.security.KeyStore;
import java.sql.SQLException;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a database that is reached over TLS, as every hosted one is.
@Tag("full")
class TlsIT {
    private static final int TRANSACTIONS = 5_000;

    @TempDir
    private Path directory;

    @AutoClose
    private final Trial trial = new Trial();

    /// Each TLS record holds one transaction here. A relay that waited after each record would time out.
    @Test
    void aBacklogOfSmallTransactionsIsSent() throws Exception {
        try (var database = OutboxDatabase.start()) {
            database.publish();
            enableTls(database);
            trial.createTopic();
            var relay = trial.relay(database, directory, Map.of("url", database.url() + "?sslmode=require"));
            assertThat(trial.sentBy(relay, database)).isEmpty();

            database.execute("""
                DO $$ BEGIN FOR n IN 1..%s LOOP
                    INSERT INTO outbox_event (id, topic, message_key, type, source, payload)
                    VALUES (gen_random_uuid(), '%s', 'alice', 'T.v1', '/s', n);
                    COMMIT;
                END LOOP; END $$\
                """.formatted(TRANSACTIONS, trial.name()));

            assertThat(trial.sentBy(relay, database)).hasSize(TRANSACTIONS).doesNotHaveDuplicates();
            assertThat(database.text("SELECT ssl::text FROM pg_stat_ssl JOIN pg_stat_replication USING (pid)"))
                    .isEqualTo("true");
            trial.stop(relay, database);
        }
    }

    private void enableTls(OutboxDatabase database) throws Exception {
        var password = Certificates.PASSWORD.toCharArray();
        var store = KeyStore.getInstance(
                Certificates.create(directory, "postgres").keyStore("postgres").toFile(), password);
        var alias = store.aliases().nextElement();
        writePem(
                database,
                "server.key",
                "PRIVATE KEY",
                store.getKey(alias, password).getEncoded());
        writePem(
                database,
                "server.crt",
                "CERTIFICATE",
                store.getCertificate(alias).getEncoded());
        database.execute("ALTER SYSTEM SET ssl = on");
        database.execute("SELECT pg_reload_conf()");
        Trial.await().until(() -> database.text("SHOW ssl").equals("on"));
    }

    /// Has the server write the file, because it may run in a container or as another user.
    private static void writePem(OutboxDatabase database, String file, String type, byte[] content)
            throws SQLException {
        var pem = "-----BEGIN %1$s-----\r\n%2$s\r\n-----END %1$s-----"
                .formatted(type, Base64.getMimeEncoder().encodeToString(content));
        database.execute("COPY (SELECT unnest(string_to_array('%s', E'\\r\\n'))) TO PROGRAM 'umask 077; cat > %s'"
                .formatted(pem, file));
    }
}
