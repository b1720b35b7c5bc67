package io.highwater.runner.command;

import io.highwater.runner.output.Status;
import picocli.CommandLine.Command;

@Command(
        name = "status",
        header = "Shows each process with its health and memory.",
        description = {"", "Exits with 0 only if all processes are healthy.", ""})
final class StatusCommand extends PlatformCommand {
    @Override
    public Integer call() {
        return new Status(
                        highwater().installation(),
                        highwater().directory(),
                        highwater().ports())
                .print(System.out);
    }
}
