package io.highwater.broker.server.cli;

import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.config.InvalidConfigurationException;
import io.highwater.broker.server.config.KafkaVariables;
import io.highwater.broker.server.config.PropertiesFile;
import io.highwater.broker.server.rehearsal.Rehearsal;
import io.highwater.broker.settings.Settings;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Parses the command line, starts one node, and runs it until shutdown.
public final class CommandLine {
    private static final int OK = 0;
    private static final int CANNOT_START = 1;
    private static final int WRONG_USAGE = 2;
    private static final int CANNOT_GO_ON = 3;
    private static final long NANOS_PER_MS = 1_000_000;

    private static final String USAGE = """
        usage: java -jar broker-server.jar [server.properties] [--override key=value ...]

        Without a file: one node on localhost:9092 that keeps its data in ./data/broker, or in the folder that
        HIGHWATER_DATA names.

          --override key=value   sets a key over the file; may be repeated
          --add-scram USER       a user of a new cluster, 'SCRAM-SHA-512=[name=a,password=b]'; may be repeated.
                                 The key highwater.scram.users keeps the password out of the process list
          --environment          takes settings as Apache Kafka's image does: the variable KAFKA_NODE_ID is node.id and
                                 counts more than the file, which is %s unless it is named
          --rehearse             starts, works and stops in a temporary folder, for a JVM that learns from it:
                                 java -XX:AOTCacheOutput=broker.aot -jar broker-server.jar --rehearse
          --help                 shows this
          --version              shows the version
        """.formatted(KafkaVariables.MOUNTED_FILE);

    private final PrintStream out;
    private final PrintStream err;
    private final Map<String, String> environment;

    public CommandLine(PrintStream out, PrintStream err, Map<String, String> environment) {
        this.out = out;
        this.err = err;
        this.environment = environment;
    }

    /// Runs the command and returns the exit code. Blocks until the node has stopped.
    public int run(String... arguments) throws InterruptedException {
        @Nullable Path file = null;
        var overrides = new HashMap<String, String>();
        boolean isContainer = false;
        for (int index = 0; index < arguments.length; index++) {
            String argument = arguments[index];
            switch (argument) {
                case "--help", "-h" -> {
                    out.print(USAGE);
                    return OK;
                }
                case "--version" -> {
                    out.println("highwater " + version());
                    return OK;
                }
                case "--rehearse" -> {
                    return rehearse();
                }
                case "--environment" -> isContainer = true;
                case "--add-scram" -> {
                    index++;
                    if (index == arguments.length) {
                        return misused("--add-scram needs SCRAM-SHA-512=[name=...,password=...]");
                    }
                    overrides.merge(
                            Settings.FIRST_SCRAM_USERS.name(),
                            arguments[index],
                            (earlier, next) -> earlier + ";" + next);
                }
                case "--override" -> {
                    index++;
                    if (index == arguments.length || !addOverride(overrides, arguments[index])) {
                        return misused("--override needs key=value");
                    }
                }
                default -> {
                    if (argument.startsWith("-") || file != null) {
                        return misused("unexpected argument " + argument);
                    }
                    file = Path.of(argument);
                }
            }
        }
        if (isContainer && file == null && Files.exists(KafkaVariables.MOUNTED_FILE)) {
            file = KafkaVariables.MOUNTED_FILE;
        }
        return start(file, isContainer, overrides);
    }

    private int rehearse() {
        try {
            Rehearsal.run();
            return OK;
        } catch (IOException | RuntimeException e) {
            err.println("cannot rehearse: " + reason(e));
            return CANNOT_START;
        }
    }

    private int start(@Nullable Path file, boolean isContainer, Map<String, String> overrides)
            throws InterruptedException {
        BrokerConfig config;
        try {
            var settings = new HashMap<String, String>();
            Optional.ofNullable(environment.get("HIGHWATER_DATA"))
                    .ifPresent(folder -> settings.put(Settings.LOG_DIR.name(), folder));
            if (file != null) {
                settings.putAll(PropertiesFile.read(file));
            }
            settings.putAll(isContainer ? KafkaVariables.settings(environment) : Map.of());
            settings.putAll(overrides);
            if (isContainer) {
                KafkaVariables.bindForContainer(settings);
            }
            config = BrokerConfig.of(settings);
        } catch (InvalidConfigurationException | IOException e) {
            err.println(e.getMessage());
            return CANNOT_START;
        }
        return run(config);
    }

    private int run(BrokerConfig config) throws InterruptedException {
        long startNs = System.nanoTime();
        Broker broker;
        try {
            broker = Broker.start(config);
        } catch (DirectoryFaultException e) {
            err.println("cannot start: " + e.getMessage() + ". log.dirs and metadata.log.dir say where the data lies");
            return CANNOT_START;
        } catch (RuntimeException e) {
            err.println("cannot start: " + reason(e));
            return CANNOT_START;
        }
        var stopped = new CountDownLatch(1);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            broker.close();
                            out.println("stopped");
                            stopped.countDown();
                        },
                        "shutdown"));
        announce(broker, config, (System.nanoTime() - startNs) / NANOS_PER_MS);
        broker.showMBeans();
        var failed = new AtomicBoolean();
        broker.failure().thenAccept(reason -> {
            err.println("cannot go on: " + reason);
            failed.set(true);
            stopped.countDown();
        });
        stopped.await();
        broker.close();
        return failed.get() ? CANNOT_GO_ON : OK;
    }

    private void announce(Broker broker, BrokerConfig config, long tookMs) {
        out.println("highwater " + version() + " started in " + tookMs + " ms");
        broker.listeners().forEach(endpoint -> out.println("  listens on   " + endpoint));
        out.println("  clients use  " + broker.bootstrapServers());
        out.println("  cluster id   " + broker.clusterId());
        out.println("  this is      " + broker.role());
        out.println("  data in      " + config.logDirs());
        out.println("  a record is written when it is "
                + (config.groupCommit()
                        ? "on the disk (flush.mode=group-commit)"
                        : "in the page cache (flush.mode=page-cache)"));
        broker.httpPort().ifPresent(port -> out.println("  metrics on   http://127.0.0.1:" + port + "/metrics"));
        out.flush();
    }

    private static String reason(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null
                && cause.getMessage() != null
                && cause.getMessage().contains(cause.getCause().getClass().getName())) {
            cause = cause.getCause();
        }
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }

    private int misused(String problem) {
        err.println(problem);
        err.print(USAGE);
        return WRONG_USAGE;
    }

    private static boolean addOverride(Map<String, String> overrides, String text) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            return false;
        }
        overrides.put(
                text.substring(0, equals).strip(), text.substring(equals + 1).strip());
        return true;
    }

    private static String version() {
        String version = CommandLine.class.getPackage().getImplementationVersion();
        return version == null ? "(built from source)" : version;
    }
}
