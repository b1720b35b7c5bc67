package io.highwater.testing.internal.server;

import io.highwater.testing.ScratchFolder;
import io.highwater.testing.TestServer;
import io.highwater.testing.ports.ReservedPorts;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;

/// PostgreSQL from binaries on the class path, in a folder of its own.
public final class EmbeddedPostgresServer implements TestServer {
    private final Path folder;
    private final Map<String, String> settings;
    private final int port;
    private Closeable postgres;

    private EmbeddedPostgresServer(Path folder, Map<String, String> settings) throws IOException {
        this.folder = folder;
        this.settings = Map.copyOf(settings);
        this.port = ReservedPorts.take();
        this.postgres = launch();
    }

    /// @param settings `postgresql.conf` settings
    public static TestServer start(Map<String, String> settings) {
        try {
            var server = new EmbeddedPostgresServer(ScratchFolder.create("highwater-test-postgres"), settings);
            Runtime.getRuntime().addShutdownHook(new Thread(server::close));
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException("could not start PostgreSQL", e);
        }
    }

    private Closeable launch() throws IOException {
        if (RootPostgres.isNeeded()) {
            return RootPostgres.start(folder, port, settings);
        }
        try {
            // Keeps the collation of the user's locale, with English error messages.
            return launchWithC("lc-messages");
        } catch (IllegalStateException _) { // initdb has failed: the machine may lack the user's locale
            return launchWithC("locale");
        }
    }

    private Closeable launchWithC(String localeOption) throws IOException {
        var builder = EmbeddedPostgres.builder()
                .setDataDirectory(folder.resolve("data"))
                // A restart reuses the data directory; close() deletes it.
                .setCleanDataDirectory(false)
                .setRegisterShutdownHook(false)
                .setLocaleConfig(localeOption, "C")
                .setPort(port);
        settings.forEach(builder::setServerConfig);
        return builder.start();
    }

    @Override
    public String host() {
        return "localhost";
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public synchronized void stop() {
        try {
            postgres.close();
        } catch (IOException e) {
            throw new UncheckedIOException("could not stop PostgreSQL", e);
        }
    }

    @Override
    public synchronized void startAgain() {
        try {
            postgres = launch();
        } catch (IOException e) {
            throw new UncheckedIOException("could not start PostgreSQL again", e);
        }
    }

    @Override
    public synchronized void close() {
        stop();
        ScratchFolder.delete(folder);
    }
}
