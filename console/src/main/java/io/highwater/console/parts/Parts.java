package io.highwater.console.parts;

import io.highwater.console.reading.ProblemException;
import io.highwater.console.settings.ConsoleSettings;
import io.highwater.files.FileFault;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.springframework.stereotype.Component;

/// Kills and starts parts through the runner's folder `run`. There `NAME.pid` names a process, `NAME.probe` says where
/// it answers, and the runner does not restart a part while `NAME.hold` exists.
@Component
public final class Parts {
    private static final String PROBE = ".probe";
    private static final String HOLD = ".hold";
    private static final int PROBES_AT_ONCE = 32;

    private final String folder;

    Parts(ConsoleSettings settings) {
        this.folder = settings.runDirectory();
    }

    /// By name; empty when no runner supervises the platform.
    public List<Part> all() {
        return names().stream()
                .gather(Gatherers.mapConcurrent(PROBES_AT_ONCE, this::describe))
                .toList();
    }

    /// Like `kill -9`.
    ///
    /// @param pid that the operator saw, so that a second click does not hit the successor
    public synchronized void kill(String name, long pid, boolean keepDown) {
        ProcessHandle process = process(known(name))
                .filter(running -> running.pid() == pid)
                .orElseThrow(() -> ProblemException.conflict("This process of %s has ended already.".formatted(name)));
        if (keepDown) {
            try {
                Files.writeString(file(name + HOLD), "");
            } catch (IOException e) {
                throw unusable(e);
            }
        }
        process.destroyForcibly();
    }

    /// Lets the runner start a part that was kept down.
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
            throw ProblemException.missing("There is no part '%s' that the console can kill or start.".formatted(name));
        }
        return name;
    }

    /// Without the console: it could not start itself again.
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

    private Part describe(String name) {
        if (Files.exists(file(name + HOLD))) {
            return new Part(name, Part.State.KEPT_DOWN, 0);
        }
        return process(name)
                .map(process -> new Part(name, health(name), process.pid()))
                .orElse(new Part(name, Part.State.RESTARTING, 0));
    }

    private Part.State health(String name) {
        return read(name + PROBE).map(URI::create).filter(Probe::succeeds).isPresent()
                ? Part.State.HEALTHY
                : Part.State.NOT_READY;
    }

    /// Only a child of the runner: the number in an old file may belong to another program by now.
    private Optional<ProcessHandle> process(String name) {
        return named("runner")
                .flatMap(
                        runner -> named(name).filter(process -> process.parent().equals(Optional.of(runner))));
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
        return ProblemException.unavailable(
                "Cannot use %s: %s".formatted(folder, FileFault.reason(Path.of(folder), cause)));
    }
}
