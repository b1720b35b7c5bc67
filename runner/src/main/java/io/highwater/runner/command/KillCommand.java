package io.highwater.runner.command;

import io.highwater.runner.platform.Platform;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "kill", header = "Ends processes with kill -9; the platform starts them again.")
final class KillCommand extends PlatformCommand {
    @Parameters(
            paramLabel = "PROCESS",
            arity = "1..*",
            description = "Such as broker-2; './highwater status' lists the processes.")
    private List<String> processes = new ArrayList<>();

    @Override
    public Integer call() {
        return Platform.kill(highwater().directory(), processes);
    }
}
