package io.highwater.relay.benchmarks;

import io.highwater.broker.benchmarks.ScratchFolder;
import io.highwater.postgres.LocalPostgres;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/// A fresh PostgreSQL server with logical decoding and durable commits.
public final class Database implements AutoCloseable {
    private final int port = ReservedPorts.take();
    private final SingleConnectionDataSource connection = new SingleConnectionDataSource(url(), "postgres", "", true);
    private final JdbcClient jdbc = JdbcClient.create(connection);
    private final Process server;

    public Database() throws IOException {
        this(Optional.empty());
    }

    /// @param installation the parent of PostgreSQL's `bin`, to use instead of the binaries on the class path
    public Database(Optional<Path> installation) throws IOException {
        Path directory = ScratchFolder.create("postgres");
        if (installation.isPresent()) {
            Files.createSymbolicLink(
                    directory.resolve("binaries"), installation.get().toRealPath());
        }
        // Avoid checkpoints, which would affect some rounds and not others.
        var settings = Map.of("wal_level", "logical", "max_wal_size", "8GB", "checkpoint_timeout", "1h");
        server = new ProcessBuilder(new LocalPostgres(directory, port).prepare(settings))
                .redirectError(JavaProcess.log("postgres"))
                .start();
        Startup.await(
                "PostgreSQL",
                () -> jdbc.sql("CREATE ROLE relay LOGIN REPLICATION").update());
    }

    int port() {
        return port;
    }

    public String url() {
        return "jdbc:postgresql://localhost:%s/postgres".formatted(port);
    }

    /// Makes the server accept TLS with a self-signed certificate, and returns a URL that requires it. Needs `openssl`.
    String enableTls() {
        jdbc.sql("COPY (SELECT WHERE false) TO PROGRAM 'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost"
                        + " -keyout server.key -out server.crt'")
                .update();
        jdbc.sql("ALTER SYSTEM SET ssl = on").update();
        jdbc.sql("SELECT pg_reload_conf()").query().singleValue();
        return url() + "?sslmode=require";
    }

    public JdbcClient jdbc() {
        return jdbc;
    }

    public long pid() {
        return server.pid();
    }

    long committedEvents() {
        return jdbc.sql("SELECT coalesce(sum(version), 0) FROM account")
                .query(Long.class)
                .single();
    }

    /// Signals the WAL sender. `STOP` and `CONT` build a backlog while the reader's JVM stays warm.
    void signalWalSender(String signal) throws IOException, InterruptedException {
        signal(
                signal,
                jdbc.sql("SELECT active_pid FROM pg_replication_slots")
                        .query(Long.class)
                        .single());
    }

    private static void signal(String signal, long pid) throws IOException, InterruptedException {
        if (new ProcessBuilder("kill", "-" + signal, Long.toString(pid)).start().waitFor() != 0) {
            throw new IOException("cannot send %s to the process %s".formatted(signal, pid));
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        connection.close();
        signal("QUIT", pid());
        server.waitFor();
    }
}
