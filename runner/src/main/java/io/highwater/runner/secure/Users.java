package io.highwater.runner.secure;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.kafka.internal.Complaint;
import io.highwater.runner.PlatformException;
import io.highwater.runner.postgres.ServiceDatabases;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaException;
import org.postgresql.PGConnection;

/// Creates the processes' users and ACLs in the running servers. All operations are idempotent.
public record Users(Secrets secrets) {
    private static final int ITERATIONS = 4_096;
    private static final String WRONG_PASSWORD = "28P01";

    /// Creates the SCRAM users and ACLs. ACLs that an operator has added are kept.
    public void inKafka(String bootstrapServers) throws InterruptedException {
        var client = new HashMap<String, Object>(secrets.kafkaLogin());
        client.put("bootstrap.servers", bootstrapServers);
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, ITERATIONS);
        try (var admin = Admin.create(client)) {
            // ACLs come first, so that a service that is already retrying never logs in without its permissions.
            admin.createAcls(Account.all().stream()
                            .flatMap(account -> account.acls().stream())
                            .toList())
                    .all()
                    .get();
            admin.alterUserScramCredentials(Account.all().stream()
                            .<UserScramCredentialAlteration>map(account -> new UserScramCredentialUpsertion(
                                    account.process(), scram, secrets.password("kafka." + account.process())))
                            .toList())
                    .all()
                    .get();
        } catch (ExecutionException | KafkaException e) {
            throw new PlatformException(
                    "cannot create the users of the services: " + Complaint.of(e, bootstrapServers, "SASL_SSL"), e);
        }
    }

    /// Creates the databases of new services, and sets every role's password. On a secured platform, also restricts
    /// each database to its owner and the relay.
    ///
    /// @param address `host:port`
    /// @param firstPassword the superuser's password from before the platform was secured
    public void inPostgres(String address, String firstPassword) {
        try (var connection = connect("jdbc:postgresql://" + address + "/postgres", firstPassword)) {
            ServiceDatabases.createMissing(connection);
            for (String role : Account.roles()) {
                setPassword(connection, role);
            }
            if (secrets.isSecured()) {
                restrictDatabases(connection);
            }
        } catch (SQLException e) {
            throw new PlatformException("cannot set the passwords in PostgreSQL: " + e.getMessage(), e);
        }
    }

    private static void restrictDatabases(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            for (String database : ServiceCatalog.current().databases()) {
                statement.execute("REVOKE ALL ON DATABASE %1$s FROM PUBLIC; GRANT CONNECT ON DATABASE %1$s TO relay"
                        .formatted(statement.enquoteIdentifier(database, true)));
            }
        }
    }

    private Connection connect(String url, String firstPassword) throws SQLException {
        try {
            return DriverManager.getConnection(url, secrets.postgresLogin());
        } catch (SQLException e) {
            if (!WRONG_PASSWORD.equals(e.getSQLState())) {
                throw e;
            }
            return DriverManager.getConnection(url, "postgres", firstPassword);
        }
    }

    /// The driver sends a hash, so the password cannot reach the server's log.
    private void setPassword(Connection connection, String role) throws SQLException {
        connection
                .unwrap(PGConnection.class)
                .alterUserPassword(role, secrets.password("postgres." + role).toCharArray(), "scram-sha-256");
    }
}
