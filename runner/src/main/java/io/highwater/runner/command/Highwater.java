package io.highwater.runner.command;

import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.launch.Installation;
import io.highwater.runner.secure.Tokens;
import io.highwater.runner.topology.PortOptions;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.Project;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UseDefaultConverter;

/// The root command `./highwater`, with the inherited options that select a platform: data directory and ports.
@Command(
        name = "./highwater",
        header = "Highwater: an event-driven platform with its own Kafka-compatible broker inside",
        versionProvider = VersionProvider.class,
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "%nCommands:%n",
        footer = {"", "'./highwater help COMMAND' explains a command and its options."},
        subcommands = {
            UpCommand.class,
            DownCommand.class,
            StatusCommand.class,
            LogsCommand.class,
            TokenCommand.class,
            KillCommand.class,
            RestartCommand.class,
            ScaleCommand.class,
            ChaosCommand.class,
            LoadCommand.class,
            NewCommand.class,
            InstallCommand.class,
            ImagesCommand.class,
            BrokerCommand.class,
            TenantCommand.class,
            DeadLettersCommand.class,
            RedriveCommand.class,
            DiscardCommand.class,
            ReplayCommand.class,
            EraseCommand.class,
            CheckCommand.class,
            MoveCommand.class,
            CopyCommand.class,
            ComposeCommand.class,
            TryComposeCommand.class,
            PackageCommand.class,
            MavenCommand.class,
            SecureContainersCommand.class,
            SecureKubernetesCommand.class,
            HelpCommand.class
        })
public final class Highwater implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // injected by picocli
    private CommandSpec spec;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "Where the platform keeps all state; ./data by default, or that of the project.")
    private Path data = Project.current().map(Project::root).orElse(Path.of("")).resolve("data");

    @Option(
            names = "--port-offset",
            paramLabel = "N",
            scope = ScopeType.INHERIT,
            converter = WholeNumber.PortOffset.class,
            description =
                    "Added to every port. The data directory remembers it, and each --port, for later commands and starts.")
    private @Nullable Integer portOffset;

    @Option(
            names = "--port",
            paramLabel = "NAME=NUMBER",
            scope = ScopeType.INHERIT,
            converter = {UseDefaultConverter.class, WholeNumber.Port.class},
            description = "The port of one process, such as console=9080. Repeatable.")
    private Map<String, Integer> ports = new HashMap<>();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Shows this text.")
    @SuppressWarnings("UnusedVariable") // handled by picocli
    private boolean help;

    @Option(names = "--version", versionHelp = true, description = "Shows version, commit and level of Apache Kafka.")
    @SuppressWarnings("UnusedVariable") // handled by picocli
    private boolean version;

    /// The demo container passes this option before every command, including those that ignore it.
    @Option(names = "--url", hidden = true)
    private String url = "";

    /// Prints the usage when no command is given.
    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getOut());
        return 0;
    }

    public RunDirectory directory() {
        return new RunDirectory(data.toAbsolutePath().normalize());
    }

    Installation installation() {
        return Installation.find(directory());
    }

    /// Returns the port options of the command line. Unless it has an offset, those of the last start fill in.
    PortOptions portOptions() {
        return portOffset == null ? directory().portOptions().with(ports) : new PortOptions(portOffset, ports);
    }

    /// Returns the ports stored in the data directory, or those of the command line if no platform has run there.
    public Ports ports() {
        return directory().isNew()
                ? portOptions().ports(Ports.defaultBrokers())
                : directory().ports();
    }

    /// Returns the ports given with `--port`, by process name.
    Map<String, Integer> namedPorts() {
        return ports;
    }

    public String url() {
        return url;
    }

    /// Returns the bearer token for the services at an address, which is empty for this directory's platform.
    public Optional<String> tokenFor(String address) {
        // This data directory's token must not be sent to other machines. Container host names have no domain.
        boolean isOwn =
                address.isEmpty() || address.matches("http://(\\{service}|localhost|127\\.0\\.0\\.1)(:\\d+)?/*");
        return isOwn ? new Tokens(directory().secrets()).ofRunner() : Tokens.given();
    }
}
