package io.highwater.runner.command;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceCatalogException;
import io.highwater.runner.PlatformException;
import io.highwater.runner.WrongResultException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.topology.PlatformExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/// Executes a command line. The exit code is 0 on success, 1 on failure, and 2 for a usage error.
public final class Commands {
    private static final int LINE_WIDTH = 100;

    private Commands() {}

    public static int run(String... arguments) {
        return run(line(), arguments);
    }

    static int run(CommandLine line, String... arguments) {
        return line.execute(commandFirst(line, arguments));
    }

    static CommandLine line() {
        var line = new CommandLine(new Highwater());
        PlatformExtension.ALL.forEach(extension -> extension.commands().forEach(line::addSubcommand));
        return line.setExecutionStrategy(Commands::execute)
                .setExpandAtFiles(false)
                .setOverwrittenOptionsAllowed(true)
                .setUsageHelpWidth(LINE_WIDTH)
                .setColorScheme(Help.defaultColorScheme(Ansi.valueOf(Boolean.getBoolean("highwater.terminal"))))
                .setParameterExceptionHandler(new UsageErrorHandler())
                .setExecutionExceptionHandler(failure());
    }

    private static int execute(ParseResult parsed) {
        CommandLine root = parsed.commandSpec().commandLine();
        CommandLine command = parsed.asCommandLineList().getLast();
        try {
            useCatalogOfStart(root.<Highwater>getCommand().directory(), command.getCommand());
            hideUnavailable(root);
            if (!command.isUsageHelpRequested()) {
                refuseUnavailable(command);
            }
        } catch (PlatformException | ServiceCatalogException e) {
            throw new ExecutionException(command, String.valueOf(e.getMessage()), e);
        }
        return new RunLast().execute(parsed);
    }

    /// Uses the service catalog saved at startup: the original may have changed, or its variable be unset.
    private static void useCatalogOfStart(RunDirectory directory, Object command) {
        directory
                .catalog()
                .filter(_ -> switch (command) {
                    case UpCommand _ -> false;
                    // Processes and logs outlive their runner.
                    case DownCommand _, StatusCommand _, LogsCommand _ -> true;
                    default -> directory.runner().isPresent();
                })
                .ifPresent(ServiceCatalog::use);
    }

    private static void hideUnavailable(CommandLine root) {
        try {
            for (CommandLine command : root.getSubcommands().values()) {
                if (!missingServices(command).isEmpty()) {
                    command.getCommandSpec().usageMessage().hidden(true);
                }
            }
        } catch (ServiceCatalogException _) {
            // Help must work with an invalid service catalog. Commands that read the catalog report the error.
        }
    }

    private static void refuseUnavailable(CommandLine command) {
        List<String> missing = missingServices(command);
        if (!missing.isEmpty()) {
            throw new PlatformException("'%s' needs %s, which %s does not list"
                    .formatted(command.getCommandName(), String.join(", ", missing), ServiceCatalog.FILE));
        }
    }

    private static List<String> missingServices(CommandLine line) {
        return line.getCommand() instanceof PlatformCommand command ? command.missingServices() : List.of();
    }

    private static IExecutionExceptionHandler failure() {
        return (thrown, line, _) -> {
            if (thrown instanceof PlatformException
                    || thrown instanceof WrongResultException
                    || thrown instanceof ServiceCatalogException) {
                line.getErr().println("highwater: " + thrown.getMessage());
                return line.getCommandSpec().exitCodeOnExecutionException();
            }
            throw thrown;
        };
    }

    /// Moves options that precede their command behind it: `--detach up` becomes `up --detach`.
    static String[] commandFirst(CommandLine line, String... arguments) {
        var own = new ArrayList<String>();
        var ofTheCommand = new ArrayList<String>();
        int next = 0;
        while (next < arguments.length && arguments[next].startsWith("-")) {
            String option = arguments[next];
            int end = Math.min(next + (takesNextArgument(line, option) ? 2 : 1), arguments.length);
            boolean isOwn = line.getCommandSpec().findOption(nameOf(option)) != null;
            (isOwn ? own : ofTheCommand).addAll(List.of(arguments).subList(next, end));
            next = end;
        }
        if (next == arguments.length) {
            return arguments;
        }
        own.add(arguments[next]);
        own.addAll(ofTheCommand);
        own.addAll(List.of(arguments).subList(next + 1, arguments.length));
        return own.toArray(String[]::new);
    }

    private static boolean takesNextArgument(CommandLine line, String option) {
        return !option.contains("=")
                && optionsNamed(line, option).anyMatch(found -> found.arity().max() > 0);
    }

    /// Returns the options with this name, from the root command and its subcommands.
    private static Stream<OptionSpec> optionsNamed(CommandLine line, String name) {
        return Stream.concat(Stream.of(line), line.getSubcommands().values().stream())
                .flatMap(command -> Stream.ofNullable(command.getCommandSpec().findOption(name)));
    }

    private static String nameOf(String argument) {
        return argument.split("=", 2)[0];
    }
}
