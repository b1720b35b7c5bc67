package io.highwater.runner.directory;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.kafka.internal.AccessSettings;
import io.highwater.runner.PlatformException;
import io.highwater.runner.secure.Secrets;
import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.PortOptions;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// The data directory of a platform: `run/` (pid files, ports), `logs/`, and a state folder for each process.
public record RunDirectory(Path root) {
    private static final String RUNNER = "runner";
    private static final String BOOTSTRAP_SERVERS = "bootstrap.servers";
    private static final String PORT_OPTIONS = "port-options.properties";
    private static final String OFFSET = "port.offset";
    private static final String APART = "light.apart";

    public Path folder(String name) {
        Path folder = root.resolve(name);
        try {
            return Files.createDirectories(folder);
        } catch (IOException e) {
            throw new PlatformException(
                    "cannot create %s: %s. Give another place with --data DIR".formatted(folder, e), e);
        }
    }

    public Secrets secrets() {
        return new Secrets(root.resolve("secrets"));
    }

    /// Returns the client properties with which commands authenticate to the cluster in `ports`.
    public Map<String, String> kafkaLogin(Ports ports) {
        return ports.isBrokerBundled() ? secrets().kafkaLogin() : AccessSettings.ofEnvironment(System.getenv());
    }

    /// Returns the properties of [#kafkaLogin] plus `bootstrap.servers`.
    public Map<String, Object> kafkaClient(Ports ports) {
        var client = new HashMap<String, Object>(kafkaLogin(ports));
        client.put("bootstrap.servers", ports.effectiveBootstrapServers());
        return client;
    }

    public Path log(String process) {
        return folder("logs").resolve(process + ".log");
    }

    /// Renames the current log to `NAME.previous.log` and creates an empty one.
    public void rotateLog(String process) {
        Path log = log(process);
        try {
            if (Files.exists(log)) {
                Files.move(log, previousLog(process), StandardCopyOption.REPLACE_EXISTING);
            }
            Files.createFile(log);
        } catch (IOException e) {
            throw new PlatformException("cannot write " + log + ": " + e, e);
        }
    }

    /// Rotates the log of a running process by copying and truncating it. Lines written meanwhile can be lost.
    public void emptyLog(String process) {
        Path log = log(process);
        try (var channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
            Files.copy(log, previousLog(process), StandardCopyOption.REPLACE_EXISTING);
            channel.truncate(0);
        } catch (IOException e) {
            throw new PlatformException("cannot shorten " + log + ": " + e, e);
        }
    }

    private Path previousLog(String process) {
        return log(process + ".previous");
    }

    public void writePid(String process, long pid) {
        try {
            Path temporary = folder("run").resolve(process + ".pid.new");
            Files.writeString(temporary, pid + "\n");
            Files.move(
                    temporary, pidFile(process), StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new PlatformException("cannot write " + pidFile(process) + ": " + e, e);
        }
    }

    public void removePid(String process) {
        try {
            Files.deleteIfExists(pidFile(process));
        } catch (IOException e) {
            throw new PlatformException("cannot remove " + pidFile(process) + ": " + e, e);
        }
    }

    /// Returns the process in the pid file; empty if it has exited, or an unrelated program has its pid.
    public Optional<ProcessHandle> handle(String process) {
        try {
            long pid = Long.parseLong(Files.readString(pidFile(process)).strip());
            return ProcessHandle.of(pid)
                    .filter(handle -> !ProcessExit.hasEnded(handle))
                    .filter(this::isOurs);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new PlatformException("cannot read " + pidFile(process) + ": " + e, e);
        } catch (NumberFormatException e) {
            throw new PlatformException(pidFile(process) + " names no process. Remove it", e);
        }
    }

    /// Returns the names of the processes that are running or restarting, without the runner.
    public List<String> processes() {
        try (var files = Files.newDirectoryStream(folder("run"), "*.pid")) {
            return StreamSupport.stream(files.spliterator(), false)
                    .map(file -> String.valueOf(file.getFileName()).replaceFirst("\\.pid$", ""))
                    .filter(name -> !name.equals(RUNNER))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new PlatformException("cannot read " + folder("run") + ": " + e, e);
        }
    }

    /// Returns the runner process that supervises this directory's platform, if it is running.
    public Optional<ProcessHandle> runner() {
        return handle(RUNNER);
    }

    public void writeRunner() {
        writePid(RUNNER, ProcessHandle.current().pid());
    }

    public void removeRunner() {
        removePid(RUNNER);
    }

    /// Saves a copy of the service catalog at startup, so that later edits affect neither processes nor commands.
    public void writeCatalog() {
        try {
            Optional<Path> given = ServiceCatalog.givenFile();
            if (given.isPresent()) {
                Files.write(catalogFile(), Files.readAllBytes(given.get()));
                ServiceCatalog.use(catalogFile());
            } else {
                Files.deleteIfExists(catalogFile());
            }
        } catch (IOException e) {
            throw new PlatformException("cannot write " + catalogFile() + ": " + e, e);
        }
    }

    /// Returns the service catalog of the current or last run; empty if that used the one in the runner's jar.
    public Optional<Path> catalog() {
        return Optional.of(catalogFile()).filter(Files::exists);
    }

    private Path catalogFile() {
        return root.resolve("run").resolve(ServiceCatalog.FILE);
    }

    public void writePorts(Ports ports) {
        var properties = new Properties();
        ports.byName().forEach((name, port) -> properties.setProperty(name, String.valueOf(port)));
        properties.setProperty(BOOTSTRAP_SERVERS, ports.bootstrapServers());
        write(properties, portsFile(), "The ports of the platform that runs, or ran last, in this directory");
    }

    /// Returns whether no platform has run in this directory yet.
    public boolean isNew() {
        return !Files.exists(portsFile());
    }

    /// Returns the ports of the current or last run, or the default ports if there was none.
    public Ports ports() {
        return read(portsFile()).map(RunDirectory::portsIn).orElseGet(() -> Ports.of(0, Map.of()));
    }

    private static Ports portsIn(Properties properties) {
        var given = new LinkedHashMap<String, Integer>();
        Object bootstrapServers = properties.remove(BOOTSTRAP_SERVERS);
        properties
                .stringPropertyNames()
                .forEach(name -> given.put(name, Integer.valueOf(properties.getProperty(name))));
        return Ports.remembered(given).withBootstrapServers(Objects.toString(bootstrapServers, ""));
    }

    public void writePortOptions(PortOptions options) {
        var properties = new Properties();
        options.named().forEach((name, port) -> properties.setProperty(name, String.valueOf(port)));
        properties.setProperty(OFFSET, String.valueOf(options.offset()));
        write(properties, folder("run").resolve(PORT_OPTIONS), "What the last start was told about ports");
    }

    public PortOptions portOptions() {
        var numbers = new HashMap<String, Integer>();
        read(root.resolve("run").resolve(PORT_OPTIONS))
                .ifPresent(stored ->
                        stored.forEach((name, port) -> numbers.put(name.toString(), Integer.valueOf(port.toString()))));
        return new PortOptions(Objects.requireNonNullElse(numbers.remove(OFFSET), 0), numbers);
    }

    public void writeLayout(ProcessLayout layout) {
        var properties = new Properties();
        properties.setProperty("light", String.valueOf(layout.light()));
        properties.setProperty("without", String.join(",", layout.without()));
        properties.setProperty(APART, String.join(",", layout.apart()));
        layout.scale().forEach((service, count) -> properties.setProperty(service, String.valueOf(count)));
        write(properties, layoutFile(), "How the platform runs, or ran last, in this directory");
    }

    /// Returns the process layout of the current or last run.
    public ProcessLayout layout() {
        var properties = read(layoutFile()).orElseGet(Properties::new);
        return new ProcessLayout(
                Boolean.parseBoolean(properties.getProperty("light")),
                applicationsIn(properties.getProperty("without", "")),
                Instance.scalableServices().stream()
                        .filter(properties::containsKey)
                        .collect(Collectors.toMap(
                                service -> service, service -> Integer.valueOf(properties.getProperty(service)))),
                applicationsIn(properties.getProperty(APART, "")));
    }

    private static Set<String> applicationsIn(String list) {
        return Stream.of(list.split(","))
                .filter(ProcessLayout.applications()::contains)
                .collect(Collectors.toSet());
    }

    /// Returns the raw properties behind [#layout] and [#ports], which are much cheaper to poll for changes.
    public List<Optional<Properties>> layoutAndPortsAsStored() {
        return List.of(read(layoutFile()), read(portsFile()));
    }

    /// Stores the cluster that the platform was moved to, for all later starts.
    public void writeHome(String bootstrapServers) {
        try {
            Files.writeString(homeFile(), bootstrapServers + "\n");
        } catch (IOException e) {
            throw new PlatformException("cannot write " + homeFile() + ": " + e, e);
        }
    }

    /// Returns the cluster that the platform was moved to, or an empty string for the bundled brokers.
    public String home() {
        try {
            return Files.readString(homeFile()).strip();
        } catch (NoSuchFileException e) {
            return "";
        } catch (IOException e) {
            throw new PlatformException("cannot read " + homeFile() + ": " + e, e);
        }
    }

    private Path homeFile() {
        return folder("run").resolve("moved-to");
    }

    private boolean isOurs(ProcessHandle handle) {
        return handle.info().command().map(this::isOurProgram).orElse(true);
    }

    private boolean isOurProgram(String program) {
        String name = String.valueOf(Path.of(program).getFileName());
        return name.startsWith("java") || name.startsWith("postgres") || name.startsWith("redis-server");
    }

    private Path pidFile(String process) {
        return folder("run").resolve(process + ".pid");
    }

    private Path portsFile() {
        return folder("run").resolve("ports.properties");
    }

    private Path layoutFile() {
        return folder("run").resolve("arrangement.properties");
    }

    private static Optional<Properties> read(Path file) {
        try (Reader reader = Files.newBufferedReader(file)) {
            var properties = new Properties();
            properties.load(reader);
            return Optional.of(properties);
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new PlatformException("cannot read " + file + ": " + e, e);
        }
    }

    /// Replaces the file atomically, because the runner polls it.
    private static void write(Properties properties, Path file, String comment) {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        try {
            try (Writer writer = Files.newBufferedWriter(temporary)) {
                properties.store(writer, comment);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new PlatformException("cannot write " + file + ": " + e, e);
        }
    }
}
