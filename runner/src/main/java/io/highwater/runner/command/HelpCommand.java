package io.highwater.runner.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Supports nested commands, as in `help broker add`. Picocli's `HelpCommand` would duplicate the inherited `--help`.
@Command(name = "help", header = "Explains a command and its options.", helpCommand = true)
final class HelpCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // injected by picocli
    private CommandSpec spec;

    @Parameters(paramLabel = "COMMAND", arity = "0..*")
    private List<String> names = new ArrayList<>();

    @Override
    public Integer call() {
        CommandLine command = spec.parent().commandLine();
        for (String name : names) {
            CommandLine found = command.getSubcommands().get(name);
            if (found == null) {
                throw new ParameterException(spec.commandLine(), "there is no command '%s'".formatted(name));
            }
            command = found;
        }
        command.usage(command.getOut());
        return 0;
    }
}
