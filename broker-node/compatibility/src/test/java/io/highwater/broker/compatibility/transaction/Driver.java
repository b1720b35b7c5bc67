package io.highwater.broker.compatibility.transaction;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A process with producers of one client library. It reads `PRODUCER COMMAND [ARGUMENT…]` and replies with one line:
/// `ok` or the library's error. Its arguments are the bootstrap servers and the name of its topic and group.
///
/// | command | effect |
/// |---|---|
/// | `start ID TIMEOUT_MS` | creates the producer and initializes its transactions |
/// | `begin`, `commit`, `abort` | begins, commits or aborts a transaction |
/// | `send PARTITION VALUE` | sends a record and waits for the acknowledgement |
/// | `offset NUMBER` | commits the offset for partition 0 within the transaction |
final class Driver implements AutoCloseable {
    private final String name;
    private final ProcessBuilder command;
    private final List<String> transcript = new ArrayList<>();
    private Process process;

    Driver(String name, List<String> program, String bootstrapServers, Path logs) throws IOException {
        this.name = name;
        command = new ProcessBuilder(Stream.concat(program.stream(), Stream.of(bootstrapServers, name))
                        .toList())
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        logs.resolve(name + ".log").toFile()));
        process = command.start();
    }

    String name() {
        return name;
    }

    void run(String producer, String... commands) throws IOException {
        for (String each : commands) {
            process.outputWriter().append("%s %s\n".formatted(producer, each)).flush();
            note("%s %s: %s".formatted(producer, each, process.inputReader().readLine()));
        }
    }

    void note(String line) {
        transcript.add(line);
    }

    List<String> transcript() {
        return transcript;
    }

    void killAndRestart() throws IOException {
        close();
        process = command.start();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
