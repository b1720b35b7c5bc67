package io.highwater.runner.command;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.topology.Project;
import io.highwater.runner.workload.CommandWorkload;
import io.highwater.runner.workload.Rest;
import io.highwater.runner.workload.ShellCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that choose the work of `chaos` and `load`.
final class WorkOptions {
    private static final String FOLDER = "experiments";

    @Option(
            names = "--work",
            paramLabel = "COMMAND",
            description = "Does one unit of work; a project's experiments/work.sh by default. See docs/projects.md.")
    private @Nullable String work;

    @Option(
            names = "--check",
            paramLabel = "COMMAND",
            description = "Fails if the books do not balance; a project's experiments/check.sh by default.")
    private @Nullable String check;

    /// Returns the workload of the commands that the options or the project name; empty if they name none.
    Optional<CommandWorkload> commands(RunDirectory directory) {
        Optional<ShellCommand> unit = command(work, "work.sh");
        Optional<ShellCommand> books = command(check, "check.sh");
        if (unit.isEmpty() && books.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new CommandWorkload(
                new Rest(directory, System.out),
                unit.orElseThrow(WorkOptions::unnamed),
                books.orElseThrow(WorkOptions::unnamed)));
    }

    /// @param needed returns the services that the work calls
    /// @throws PlatformException if the service catalog does not have them
    static BuiltInWork builtIn(Function<BuiltInWork, List<String>> needed) {
        return ServiceLoader.load(BuiltInWork.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(candidate -> needed.apply(candidate).stream().allMatch(ServiceCatalog.current()::has))
                .findFirst()
                .orElseThrow(WorkOptions::unnamed);
    }

    private static Optional<ShellCommand> command(@Nullable String given, String script) {
        if (given != null) {
            return Optional.of(new ShellCommand(given, Path.of("").toAbsolutePath()));
        }
        return Project.current()
                .map(Project::root)
                .filter(root -> Files.exists(root.resolve(FOLDER).resolve(script)))
                .map(root -> new ShellCommand("bash %s/%s".formatted(FOLDER, script), root));
    }

    private static PlatformException unnamed() {
        return new PlatformException(
                "this needs a command that does a unit of work, and one that checks the books. Name"
                        + " them with --work and --check, or write a project's experiments/work.sh and experiments/check.sh:"
                        + " see docs/projects.md");
    }
}
