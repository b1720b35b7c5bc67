package io.highwater.runner.platform;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.ProcessControlFiles;
import io.highwater.runner.directory.ProcessExit;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.directory.StartReport;
import io.highwater.runner.launch.ExternalApplication;
import io.highwater.runner.launch.HealthCheck;
import io.highwater.runner.launch.Installation;
import io.highwater.runner.launch.Launcher;
import io.highwater.runner.launch.ProcessSpec;
import io.highwater.runner.launch.Processes;
import io.highwater.runner.launch.TieredHistory;
import io.highwater.runner.output.LogAggregator;
import io.highwater.runner.output.Status;
import io.highwater.runner.postgres.DatabaseScript;
import io.highwater.runner.postgres.ServiceDatabases;
import io.highwater.runner.secure.Tokens;
import io.highwater.runner.supervision.Signals;
import io.highwater.runner.supervision.Startup;
import io.highwater.runner.supervision.Supervisor;
import io.highwater.runner.topology.PlatformExtension;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import io.highwater.runner.topology.Project;
import io.highwater.runner.topology.SharedSettings;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The whole platform on this machine: starts all processes in order, supervises them, and stops them in reverse.
public final class Platform {
    private static final long POLL_MS = 250;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);

    private final Installation installation;
    private final RunDirectory directory;
    private final Ports ports;
    private final ProcessLayout layout;
    private final CountDownLatch stopRequested = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);

    /// Uses the process layout of the directory's last run.
    public Platform(Installation installation, RunDirectory directory, Ports ports) {
        this(installation, directory, ports, directory.layout());
    }

    public Platform(Installation installation, RunDirectory directory, Ports ports, ProcessLayout layout) {
        this.installation = installation;
        this.directory = directory;
        this.ports = ports;
        this.layout = layout;
    }

    /// Runs until Ctrl-C or [#stopDetached]. Returns the exit code.
    ///
    /// @param healthTimeout how long startup may make no progress before that is reported
    public int runInForeground(Duration healthTimeout) {
        return runInForeground(healthTimeout, false);
    }

    /// Like [#runInForeground(Duration)], but prints every log line in full if `verbose` is set.
    public int runInForeground(Duration healthTimeout, boolean verbose) {
        refuseIncomplete();
        refuseUnusableCluster();
        new MovedRelay(directory).refuseStandbys(layout);
        try (var lock = lock()) {
            refuseTakenPorts();
            directory.writeCatalog();
            directory.writePorts(ports);
            directory.writeLayout(layout);
            new ProcessControlFiles(directory).clear();
            directory.writeRunner();
            return run(healthTimeout, verbose);
        } catch (IOException e) {
            throw new PlatformException("cannot use " + directory.root() + ": " + e, e);
        } finally {
            stopped.countDown();
        }
    }

    /// Starts a runner in the background and returns 0 when all processes are healthy.
    ///
    /// @throws PlatformException if startup makes no progress for `healthTimeout`; started processes keep running
    public int startDetached(Duration healthTimeout) throws InterruptedException {
        long begin = System.nanoTime();
        if (directory.runner().isPresent()) {
            throw new PlatformException(
                    "a platform runs in %s already; './highwater down' stops it".formatted(directory.root()));
        }
        refuseIncomplete();
        refuseUnusableCluster();
        new MovedRelay(directory).refuseStandbys(layout);
        stopLeftOvers();
        refuseTakenPorts();
        directory.writePorts(ports);
        new DetachedRunner(installation, directory, ports, layout).start(healthTimeout, System.out);
        new Status(installation, directory, ports).print(System.out);
        System.out.printf(
                Locale.ROOT,
                "%s after %.1f s; './highwater logs -f' shows the log, './highwater down' stops it%n",
                outcome(),
                (System.nanoTime() - begin) / 1e9);
        whatToTry().lines().forEach(System.out::println);
        return 0;
    }

    /// Stops the platform of a directory, even if another process started it.
    public static int stopDetached(RunDirectory directory) {
        var platform = new Platform(Installation.find(directory), directory, directory.ports());
        var runner = directory.runner();
        runner.ifPresent(handle -> {
            handle.destroy();
            ProcessExit.await(handle, STOP_TIMEOUT);
        });
        int leftOvers = platform.stopLeftOvers();
        System.out.println(runner.isPresent() || leftOvers > 0 ? "stopped" : "nothing runs in " + directory.root());
        return 0;
    }

    /// Sends SIGKILL to the named processes, which the runner then restarts.
    public static int kill(RunDirectory directory, List<String> processes) {
        if (processes.isEmpty()) {
            throw new PlatformException("kill takes the names of processes; './highwater status' lists them");
        }
        ProcessLayout layout = directory.layout();
        for (String process :
                processes.stream().map(layout::processOf).distinct().toList()) {
            directory
                    .handle(process)
                    .orElseThrow(() -> new PlatformException(
                            "'%s' does not run here; './highwater status' lists the processes".formatted(process)))
                    .destroyForcibly();
            System.out.println("killed " + process);
            if (process.equals(ProcessLayout.HOST)) {
                System.out.println(layout.hostNote());
            }
        }
        return 0;
    }

    private int run(Duration healthTimeout, boolean verbose) {
        var processes = new Processes(installation, ports).supervised(layout);
        try (var logAggregator = new LogAggregator(directory, verbose)) {
            var supervisor = new Supervisor(processes, directory, logAggregator);
            Runtime.getRuntime().addShutdownHook(new Thread(this::requestStopAndWait));
            logAggregator.start();
            var archiver = Thread.ofPlatform()
                    .name("archiver")
                    .unstarted(() -> new Launcher(installation)
                            .prepareNextStart(
                                    processes.stream().map(ProcessSpec::name).toList(), logAggregator::say));
            try {
                var report = new StartReport(directory);
                report.clear();
                var startup = new Startup(directory, logAggregator, report, stopRequested, healthTimeout);
                if (!startAll(supervisor, startup)) {
                    return 0;
                }
                new MovedRelay(directory).noteHealthy(layout);
                new TieredHistory(directory).apply(ports, startup::say, logAggregator::say);
                logAggregator.say("%s after %s; './highwater status' lists the processes, Ctrl-C stops them"
                        .formatted(outcome(), startup.elapsed()));
                Optional.of(whatToTry()).filter(text -> !text.isEmpty()).ifPresent(logAggregator::say);
                logAggregator.allStarted();
                report.end(StartReport.Outcome.HEALTHY);
                archiver.start();
                followChanges(supervisor);
                return 0;
            } catch (PlatformException e) {
                logAggregator.warn(String.valueOf(e.getMessage()));
                return 1;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return 1;
            } finally {
                archiver.interrupt();
                supervisor.stopAll();
                Supervisor.awaitEnd(archiver);
                directory.removeRunner();
            }
        }
    }

    /// Adds one more broker to the platform that runs in the directory, and returns its name when it is healthy.
    public static String addBroker(Installation installation, RunDirectory directory, Duration healthTimeout)
            throws InterruptedException {
        Ports ports = directory.ports();
        if (directory.runner().isEmpty()) {
            throw new PlatformException(
                    "no platform runs in %s; './highwater up' starts it".formatted(directory.root()));
        }
        if (!ports.isBrokerBundled()) {
            throw new PlatformException("the platform uses the cluster at %s, whose brokers are not started here"
                    .formatted(ports.bootstrapServers()));
        }
        if (ports.brokers().size() < Processes.VOTERS) {
            throw new PlatformException(
                    "a platform with a single broker is not a cluster; './highwater up' with an empty --data DIR"
                            + " begins one");
        }
        Ports more = ports.withAnotherBroker();
        String name = more.brokers().getLast();
        var added = new Ports(Map.of(name, more.of(name), Ports.http(name), more.of(Ports.http(name))), "");
        if (!added.taken().isEmpty()) {
            throw new PlatformException(String.join("\nhighwater: ", added.taken()));
        }
        // The runner polls the ports file, and starts the new broker.
        directory.writePorts(more);
        HealthCheck health = new Processes(installation, more).broker(name).health();
        long begin = System.nanoTime();
        while (!health.isWell()) {
            if (System.nanoTime() - begin > healthTimeout.toNanos()) {
                throw new PlatformException("%s does not become healthy: %s; its log is %s"
                        .formatted(name, health.complaint(), directory.log(name)));
            }
            Thread.sleep(POLL_MS);
        }
        return name;
    }

    private String outcome() {
        boolean isWhole = layout.absent().isEmpty()
                && new StartReport(directory).whyLeftOut(Ports.REDIS).isEmpty();
        return isWhole ? "all healthy" : "started";
    }

    private String whatToTry() {
        boolean needsToken = new Tokens(directory.secrets()).areNeeded();
        String leftOut = ProcessLayout.applications().stream()
                .filter(layout::isLeftOut)
                .sorted()
                .map(name -> new ExternalApplication(directory, name).howToStart(Project.current()))
                .collect(Collectors.joining());
        String curlOptions = needsToken ? " -H \"Authorization: Bearer $TOKEN\"" : "";
        var hints = new StringJoiner("; ");
        if (ServiceCatalog.current().has(Ports.CONSOLE)) {
            hints.add("the console is at http://localhost:" + ports.of(Ports.CONSOLE));
        }
        PlatformExtension.ALL.forEach(
                extension -> extension.sampleRequest(ports, curlOptions).ifPresent(hints::add));
        return (leftOut + (needsToken ? "requests need a token: TOKEN=$(./highwater token)\n" : "") + hints).strip();
    }

    /// Applies the changes that `scale` and `broker add` write to the run directory, until a stop is requested.
    private void followChanges(Supervisor supervisor) throws InterruptedException {
        record Wanted(ProcessLayout layout, Ports ports) {}
        var current = new Wanted(layout, ports);
        List<?> seen = List.of();
        while (!stopRequested.await(POLL_MS, TimeUnit.MILLISECONDS)) {
            var stored = directory.layoutAndPortsAsStored();
            if (stored.equals(seen)) {
                continue;
            }
            // Ports are written before the layout, so reading them last finds those of every new instance.
            var wanted = new Wanted(directory.layout(), directory.ports());
            seen = stored.equals(directory.layoutAndPortsAsStored()) ? stored : List.of();
            if (!wanted.equals(current)) {
                supervisor.changeTo(new Processes(installation, wanted.ports()).supervised(wanted.layout()));
                current = wanted;
            }
        }
    }

    /// Starts all processes. Returns false if a stop was requested meanwhile.
    private boolean startAll(Supervisor supervisor, Startup startup) throws InterruptedException {
        var plan = new Processes(installation, ports);
        SharedSettings.overrides().forEach(startup::say);
        Project.current().flatMap(Project::versionMismatch).ifPresent(startup::say);
        if (!ServiceCatalog.current().has(Ports.RELAY) && !ports.hasConnect()) {
            startup.say("%s lacks %s, so messages stay in the outboxes unless a relay runs elsewhere"
                    .formatted(ServiceCatalog.FILE, Ports.RELAY));
        }
        new Launcher(installation).libraryConflicts(layout.hosted()).forEach(startup::say);
        plan.writeSecrets();
        plan.all(layout).stream()
                .filter(process -> process.kind() == ProcessSpec.Kind.LEFT_OUT)
                .forEach(process -> new ExternalApplication(directory, process.name())
                        .writeVariables(process.environment(), System.getenv()));
        if (!startup.startInfrastructure(
                supervisor.ofKind(ProcessSpec.Kind.INFRASTRUCTURE, ProcessSpec.Kind.OPTIONAL))) {
            return false;
        }
        if (DatabaseScript.runOnce(
                ports.of(Ports.POSTGRES),
                directory.secrets().postgresLogin(),
                installation.databaseScript(),
                PlatformExtension.ALL.stream()
                        .flatMap(extension -> extension.unusedDatabases().stream())
                        .toList())) {
            startup.say("created the databases");
        }
        ServiceDatabases.createMissing(
                        ports.of(Ports.POSTGRES), directory.secrets().postgresLogin())
                .forEach(database -> startup.say("created the database " + database));
        plan.createUsers();
        if (directory.secrets().isSecured()) {
            startup.say(
                    "secured; keys and passwords are in " + directory.secrets().folder());
        }
        for (PlatformExtension extension : PlatformExtension.ALL) {
            extension
                    .prepareDatabases(ports, directory.secrets().postgresLogin())
                    .ifPresent(startup::say);
        }
        startup.acceptMissingTables(layout.absent());
        return startup.startServices(supervisor.ofKind(ProcessSpec.Kind.SERVICE));
    }

    /// The shutdown hook for Ctrl-C and SIGTERM; the JVM does not exit until it returns.
    private void requestStopAndWait() {
        stopRequested.countDown();
        try {
            if (!stopped.await(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                System.err.println("highwater: not everything stopped in time");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Stops processes that outlived a killed runner, to free their ports and files. Returns their number.
    private int stopLeftOvers() {
        int count = 0;
        var names = new LinkedHashSet<String>();
        new Processes(installation, ports).all(directory.layout()).forEach(process -> names.add(process.name()));
        names.addAll(directory.processes());
        for (String process : names.reversed()) {
            var handle = directory.handle(process);
            if (handle.isPresent()) {
                System.out.println("stopping " + process + ", left over from an earlier run");
                stopOrKill(process, handle.get());
                count++;
            }
            directory.removePid(process);
        }
        return count;
    }

    private static void stopOrKill(String process, ProcessHandle handle) {
        Signals.askToEnd(process, handle);
        if (ProcessExit.await(handle, Duration.ofSeconds(15))) {
            return;
        }
        handle.destroyForcibly();
        if (!ProcessExit.await(handle, STOP_TIMEOUT)) {
            throw new PlatformException("%s (pid %s) does not end. If another user has started it, stop it as that user"
                    .formatted(process, handle.pid()));
        }
    }

    private void refuseIncomplete() {
        installation.refuseIncomplete(ports.isBrokerBundled());
        if (layout.light()) {
            installation.hostJar();
        }
    }

    private void refuseUnusableCluster() {
        if (!ports.isBrokerBundled()) {
            ExternalCluster.refuseUnusable(ports.bootstrapServers(), System.getenv());
        }
    }

    private void refuseTakenPorts() {
        var taken = new ArrayList<>(ports.without(layout.absent()).taken());
        taken.addAll(ports.takenOf(layout.furtherInstances()));
        if (!taken.isEmpty()) {
            throw new PlatformException(String.join("\nhighwater: ", taken));
        }
    }

    /// Locks the data directory, which only one runner may own at a time.
    private FileLock lock() throws IOException {
        var file = new RandomAccessFile(
                directory.folder("run").resolve("runner.lock").toFile(), "rw");
        @Nullable FileLock lock = file.getChannel().tryLock();
        if (lock == null) {
            file.close();
            throw new PlatformException(
                    "a platform runs in %s already; './highwater down' stops it".formatted(directory.root()));
        }
        stopLeftOvers();
        return lock;
    }
}
