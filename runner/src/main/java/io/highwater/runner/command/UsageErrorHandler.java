package io.highwater.runner.command;

import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/// Reports a usage error, with a suggestion where possible.
final class UsageErrorHandler implements IParameterExceptionHandler {
    @Override
    public int handleParseException(ParameterException thrown, String[] arguments) {
        CommandLine command = thrown.getCommandLine();
        String reason = thrown instanceof UnmatchedArgumentException unmatched
                ? reason(command, unmatched)
                : thrown.getMessage();
        command.getErr().println("highwater: " + reason);
        command.getErr()
                .printf(
                        "'%s --help' shows what is possible%n",
                        command.getCommandSpec().qualifiedName());
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }

    private static String reason(CommandLine command, UnmatchedArgumentException thrown) {
        String argument = thrown.getUnmatched().getFirst();
        String name = command.getCommandName();
        boolean isProgram = command.getParent() == null;
        if (!thrown.isUnknownOption()) {
            return isProgram
                    ? "there is no command '%s'%s".formatted(argument, suggestion(thrown))
                    : "'%s' takes no argument '%s'".formatted(name, argument);
        }
        String option = argument.split("=", 2)[0];
        String owners = owners(command, option);
        return (isProgram ? "there is no option '%2$s'%3$s" : "'%1$s' has no option '%2$s'%3$s")
                .formatted(name, option, owners.isEmpty() ? suggestion(thrown) : "; it belongs to " + owners);
    }

    private static String suggestion(UnmatchedArgumentException thrown) {
        List<String> similar = thrown.getSuggestions();
        return similar.isEmpty() ? "" : ". Did you mean '%s'?".formatted(similar.getFirst());
    }

    /// Lists the commands that have the option, such as `'move', 'redrive'`.
    private static String owners(CommandLine command, String option) {
        return command.getCommandSpec().root().subcommands().values().stream()
                .filter(other -> other.getCommandSpec().findOption(option) != null)
                .map(other -> "'" + other.getCommandName() + "'")
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
