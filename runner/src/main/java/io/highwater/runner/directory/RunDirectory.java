package io.highwater.runner.directory;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.files.FileFault;
import io.highwater.kafka.AccessSettings;
import io.highwater.runner.PlatformException;
import io.highwater.runner.secure.Secrets;
import io.highwater.runner.topology.Instance;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// The data directory of a platform: `run/` (pid files, ports), `logs/`, and a folder for each process's
/// state.
public record RunDirectory(Path root) {
    private static final String RUNNER = "runner";
    private static final String BOOTSTRAP_SERVERS = "bootstrap.servers";

    public Path folder(String name) {
        Path folder = root.resolve(name);
        try {
            return Files.createDirectories(folder);
        } catch (IOException e) {
            throw new PlatformException(
                    "cannot create %s: %s. Give another place with --data DIR"
                            .formatted(folder, FileFault.reason(folder, e)),
                    e);
        }
    }

    public Secrets secrets() {
        return new Secrets(root.resolve("secrets"));
    }

    /// The client properties with which commands get into the cluster that these ports name.
    public Map<String, String> kafkaLogin(Ports ports) {
        return ports.isBrokerBundled() ? secrets().kafkaLogin() : AccessSettings.ofEnvironment(System.getenv());
    }

    /// The same with the address of the cluster.
    public Map<String, Object> kafkaClient(Ports ports) {
        var client = new HashMap<String, Object>(kafkaLogin(ports));
        client.put("bootstrap.servers", ports.effectiveBootstrapServers());
        return client;
    }

    public Path log(String process) {
        return folder("logs").resolve(process + ".log");
    }

    /// Keeps the log so far as `NAME.previous.log` and starts an empty one.
    public void rotateLog(String process) {
        Path log = log(process);
        try {
            if (Files.exists(log)) {
                Files.move(log, previousLog(process), StandardCopyOption.REPLACE_EXISTING);
            }
            Files.createFile(log);
        } catch (IOException e) {
            throw new PlatformException("cannot write " + log + ": " + FileFault.reason(log, e), e);
        }
    }

    /// The same for a log that a running process goes on writing to. What it writes in this very moment can be lost.
    public void emptyLog(String process) {
        Path log = log(process);
        try (var channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
            Files.copy(log, previousLog(process), StandardCopyOption.REPLACE_EXISTING);
            channel.truncate(0);
        } catch (IOException e) {
            throw new PlatformException("cannot shorten " + log + ": " + FileFault.reason(log, e), e);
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
            throw new PlatformException(
                    "cannot write " + pidFile(process) + ": " + FileFault.reason(pidFile(process), e), e);
        }
    }

    public void removePid(String process) {
        try {
            Files.deleteIfExists(pidFile(process));
        } catch (IOException e) {
            throw new PlatformException(
                    "cannot remove " + pidFile(process) + ": " + FileFault.reason(pidFile(process), e), e);
        }
    }

    /// The live process that a pid file names, unless its number meanwhile belongs to a program that is
    /// not ours.
    public Optional<ProcessHandle> handle(String process) {
        try {
            long pid = Long.parseLong(Files.readString(pidFile(process)).strip());
            return ProcessHandle.of(pid)
                    .filter(handle -> !ProcessExit.hasEnded(handle))
                    .filter(this::isOurs);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new PlatformException(
                    "cannot read " + pidFile(process) + ": " + FileFault.reason(pidFile(process), e), e);
        } catch (NumberFormatException e) {
            throw new PlatformException(pidFile(process) + " names no process. Remove it", e);
        }
    }

    /// Names of the processes that run here, or are starting again.
    public List<String> processes() {
        try (var files = Files.newDirectoryStream(folder("run"), "*.pid")) {
            return StreamSupport.stream(files.spliterator(), false)
                    .map(file -> String.valueOf(file.getFileName()).replaceFirst("\\.pid$", ""))
                    .filter(name -> !name.equals(RUNNER))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new PlatformException("cannot read " + folder("run") + ": " + FileFault.reason(folder("run"), e), e);
        }
    }

    /// The runner that supervises the platform of this directory, when one runs.
    public Optional<ProcessHandle> runner() {
        return handle(RUNNER);
    }

    public void writeRunner() {
        writePid(RUNNER, ProcessHandle.current().pid());
    }

    public void removeRunner() {
        removePid(RUNNER);
    }

    /// Keeps the list of a platform that starts, so that an edit reaches neither its processes nor its commands.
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
            throw new PlatformException("cannot write " + catalogFile() + ": " + FileFault.reason(catalogFile(), e), e);
        }
    }

    /// The list of the platform that runs here, or ran last; empty if that had the list in the runner's jar.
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

    /// Whether a platform ran here before.
    public boolean isNew() {
        return !Files.exists(portsFile());
    }

    /// The ports of the platform that runs here, or the usual ones where none ran yet.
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

    public void writeLayout(ProcessLayout layout) {
        var properties = new Properties();
        properties.setProperty("light", String.valueOf(layout.light()));
        properties.setProperty("without", String.join(",", layout.without()));
        layout.scale().forEach((service, count) -> properties.setProperty(service, String.valueOf(count)));
        write(properties, layoutFile(), "How the platform runs, or ran last, in this directory");
    }

    /// That of the platform that runs here, or ran last.
    public ProcessLayout layout() {
        var properties = read(layoutFile()).orElseGet(Properties::new);
        String without = properties.getProperty("without", "");
        return new ProcessLayout(
                Boolean.parseBoolean(properties.getProperty("light")),
                Stream.of(without.split(","))
                        .filter(ProcessLayout.applications()::contains)
                        .collect(Collectors.toSet()),
                Instance.scalableServices().stream()
                        .filter(properties::containsKey)
                        .collect(Collectors.toMap(
                                service -> service, service -> Integer.valueOf(properties.getProperty(service)))));
    }

    /// What [#layout] and [#ports] are made from. It is much cheaper to get, and so tells a poller when to ask them.
    public List<Optional<Properties>> layoutAndPortsAsStored() {
        return List.of(read(layoutFile()), read(portsFile()));
    }

    /// Remembers the cluster that a platform was moved to, for every start from now on.
    public void writeHome(String bootstrapServers) {
        try {
            Files.writeString(homeFile(), bootstrapServers + "\n");
        } catch (IOException e) {
            throw new PlatformException("cannot write " + homeFile() + ": " + FileFault.reason(homeFile(), e), e);
        }
    }

    /// The cluster that the platform of this directory was moved to; "" for the bundled broker.
    public String home() {
        try {
            return Files.readString(homeFile()).strip();
        } catch (NoSuchFileException e) {
            return "";
        } catch (IOException e) {
            throw new PlatformException("cannot read " + homeFile() + ": " + FileFault.reason(homeFile(), e), e);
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
            throw new PlatformException("cannot read " + file + ": " + FileFault.reason(file, e), e);
        }
    }

    /// In one step, because the runner reads these files all the time.
    private static void write(Properties properties, Path file, String comment) {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        try {
            try (Writer writer = Files.newBufferedWriter(temporary)) {
                properties.store(writer, comment);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new PlatformException("cannot write " + file + ": " + FileFault.reason(file, e), e);
        }
    }
}
