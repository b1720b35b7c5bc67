package io.highwater.console.processes;

import io.highwater.console.reading.ProblemException;
import io.highwater.console.settings.ConsoleSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import org.springframework.stereotype.Component;

/// Kills and starts processes through files in the runner's `run` directory. `NAME.pid` holds the process id,
/// `NAME.probe` its health check addresses, and `NAME.hold` keeps the runner from restarting it.
@Component
public final class Processes {
    private static final String PROBE = ".probe";
    private static final String HOLD = ".hold";
    private static final int PROBES_AT_ONCE = 32;
    private static final int AS_IF_KILLED = 128 + 9;
    private static final Executor AFTER_THE_ANSWER = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    private final String folder;

    Processes(ConsoleSettings settings) {
        this.folder = settings.runDirectory();
    }

    /// Returns the processes sorted by name, or none if no runner supervises the platform.
    public List<ProcessStatus> all() {
        return names().stream()
                .gather(Gatherers.mapConcurrent(PROBES_AT_ONCE, this::describe))
                .toList();
    }

    /// Kills the process, like `kill -9`.
    ///
    /// @param pid the process id that the operator saw, so that a second click does not kill the restarted process
    public synchronized void kill(String name, long pid, boolean keepDown) {
        ProcessHandle handle = handle(known(name))
                .filter(running -> running.pid() == pid)
                .orElseThrow(() -> ProblemException.conflict("This process of %s has ended already.".formatted(name)));
        if (isOwn(handle)) {
            endOwn(name, keepDown);
            return;
        }
        if (keepDown) {
            try {
                Files.writeString(file(name + HOLD), "");
            } catch (IOException e) {
                throw unusable(e);
            }
        }
        handle.destroyForcibly();
    }

    private static boolean isOwn(ProcessHandle handle) {
        return handle.equals(ProcessHandle.current());
    }

    /// Halts this JVM, because Java cannot signal its own process. Like a kill, a halt runs no shutdown hooks.
    private static void endOwn(String name, boolean keepDown) {
        if (keepDown) {
            throw ProblemException.conflict("The console runs in %s, and could not start it again.".formatted(name));
        }
        AFTER_THE_ANSWER.execute(() -> Runtime.getRuntime().halt(AS_IF_KILLED));
    }

    /// Lets the runner start a process that was kept down.
    public synchronized void start(String name) {
        try {
            if (!Files.deleteIfExists(file(known(name) + HOLD))) {
                throw ProblemException.conflict(name + " has been started already.");
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private String known(String name) {
        if (!names().contains(name)) {
            throw ProblemException.missing(
                    "There is no process '%s' that the console can kill or start.".formatted(name));
        }
        return name;
    }

    /// Returns the process names except the console's, which could not restart itself.
    private List<String> names() {
        if (folder.isEmpty() || named("runner").isEmpty()) {
            return List.of();
        }
        try (var files = Files.list(Path.of(folder))) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(PROBE))
                    .map(name -> name.replace(PROBE, ""))
                    .filter(name -> !name.equals("console"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private ProcessStatus describe(String name) {
        if (Files.exists(file(name + HOLD))) {
            return new ProcessStatus(name, ProcessStatus.State.KEPT_DOWN, 0);
        }
        return handle(name)
                .map(handle -> new ProcessStatus(name, health(name), handle.pid(), isOwn(handle)))
                .orElse(new ProcessStatus(name, ProcessStatus.State.RESTARTING, 0));
    }

    private ProcessStatus.State health(String name) {
        return read(name + PROBE)
                        .filter(addresses -> addresses.lines().map(URI::create).allMatch(Probe::succeeds))
                        .isPresent()
                ? ProcessStatus.State.HEALTHY
                : ProcessStatus.State.NOT_READY;
    }

    /// Returns the process only if it is a child of the runner, because the id in a stale file may have been
    /// reused.
    private Optional<ProcessHandle> handle(String name) {
        return named("runner")
                .flatMap(runner -> named(name).filter(handle -> handle.parent().equals(Optional.of(runner))));
    }

    private Optional<ProcessHandle> named(String name) {
        return read(name + ".pid")
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .flatMap(ProcessHandle::of);
    }

    private Optional<String> read(String name) {
        try {
            return Optional.of(Files.readString(file(name)).strip());
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private Path file(String name) {
        return Path.of(folder, name);
    }

    private ProblemException unusable(IOException cause) {
        return ProblemException.unavailable("Cannot use %s: %s".formatted(folder, cause));
    }
}
