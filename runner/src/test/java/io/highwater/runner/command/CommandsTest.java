package io.highwater.runner.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.secure.KubernetesSecrets.Server;
import io.highwater.runner.topology.PortOptions;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

class CommandsTest {
    /// One command line per command, with its specific options.
    private static final List<String> COMPLETE = List.of(
            "up --detach --brokers 1 --bootstrap-servers kafka:9092 --no-class-archives --health-timeout 480",
            "down",
            "status",
            "logs --follow --grep text broker-1 order-service",
            "demo --url http://localhost:8081",
            "load --rate 10 --seconds 60 --audit --url http://{service}:8080",
            "chaos --seconds 600 --rate 3 --seed 7",
            "kill postgres redis",
            "restart order-service --health-timeout 480",
            "broker add --throttle 5 --health-timeout 480",
            "dead-letters orders_events --group billing --grep text --bootstrap-servers kafka:9092",
            "redrive orders_events --group billing --grep text --overtaken --dry-run --plan 1-2 --rate 5 --reason text --bootstrap-servers kafka:9092",
            "discard orders_events --group billing --grep text --dry-run --plan 1-2 --reason text --bootstrap-servers kafka:9092",
            "replay counts --accept-missing-records --reason text --detach --url http://localhost:8050",
            "erase ann 42 --tenant north --dry-run --url http://localhost:8050",
            "check --bootstrap-servers kafka:9092",
            "move --to kafka:9092 --to-config file --dry-run --no-class-archives --health-timeout 480",
            "copy --from old:9092 --from-config file --to new:9092 --to-config file --dry-run");

    /// The options that select a platform, which every command accepts.
    private static final String PLATFORM = "--data dir --port-offset 1000 --port redis=26379 --port broker-1=19092";

    @ParameterizedTest
    @FieldSource("COMPLETE")
    void aCommandTakesItsOptionsAndThoseOfAll(String call) {
        var options = options(call + " " + PLATFORM);

        assertThat(options.keySet()).isEqualTo(names(call + " " + PLATFORM));
        assertThat(options(PLATFORM + " " + call)).isEqualTo(options);
        assertThat(options(call.replaceAll("(--[a-z-]+) (?=[^- ])", "$1=") + " " + PLATFORM))
                .as("--option=value")
                .isEqualTo(options);
    }

    @ParameterizedTest
    @FieldSource("COMPLETE")
    @Tag("full")
    void aCommandRefusesTheOptionsOfOthers(String call) {
        CommandLine line = Commands.line();

        COMPLETE.stream()
                .flatMap(other -> names(other).stream())
                .filter(option -> !names(call).contains(option))
                .forEach(option -> assertThatThrownBy(() -> line.parseArgs((call + " " + option).split(" ")))
                        .as(option)
                        .isInstanceOf(UnmatchedArgumentException.class));
    }

    @ParameterizedTest
    @FieldSource("COMPLETE")
    void aCommandExplainsItsOptions(String call) {
        var command = call.startsWith("broker add") ? "broker add" : call.split(" ")[0];

        assertThat(run(command + " --help"))
                .startsWith("0 ")
                .contains(names(call + " --data"))
                .contains("./highwater " + command);
    }

    @ParameterizedTest
    @CsvSource({
        "--detach up,                               up --detach",
        "--port-offset 1000 --brokers 1 up -d,      up --port-offset 1000 --brokers 1 --detach",
        "--to kafka:9092 --dry-run move,            move --to kafka:9092 --dry-run",
        "-f --grep=text logs broker-1,              logs --follow --grep text broker-1",
        "--data one status --data two,              status --data two"
    })
    void optionsMayStandInFrontOfTheirCommand(String call, String usual) {
        assertThat(options(call)).isEqualTo(options(usual));
    }

    /// The demo container passes `--url` before every command.
    @Test
    void theServicesUrlMayStandInFrontOfEveryCommand() {
        assertThat(options("--url http://{service}:8080 check")).containsOnlyKeys("--url");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "stauts                     | there is no command 'stauts'. Did you mean 'status'?",
                "status --dry-run           | 'status' has no option '--dry-run'; it belongs to 'redrive', 'discard', 'erase',"
                        + " 'move', 'copy'",
                "up --detatch               | 'up' has no option '--detatch'. Did you mean '--detach'?",
                "--quickly                  | there is no option '--quickly'",
                "down order-service         | 'down' takes no argument 'order-service'",
                "kill                       | PROCESS",
                "move                       | --to",
                "up --port-offset many      | a number from 0 to 50000 is needed but got 'many'",
                "up --port broker           | NAME=NUMBER",
                "up --port broker=70000     | a number from 1 to 65535 is needed but got '70000'",
                "up --data                  | --data",
                "--data dir broker          | 'broker' has to be the first argument"
            })
    void aWrongCallIsRefusedWithWhatIsPossible(String call, String reason) {
        assertThat(run(call)).startsWith("2 highwater: ").contains(reason, "--help' shows");
    }

    @Test
    void theCommandsAreListedWhereNoneIsGiven() {
        var list = run("");

        assertThat(list).startsWith("0 Highwater").contains("up ", "chaos ", "compose ");
        assertThat(run("--help")).isEqualTo(list);
        assertThat(run("help")).isEqualTo(list);
        assertThat(run("help up")).isEqualTo(run("up --help"));
        assertThat(run("help broker add")).isEqualTo(run("broker add --help"));
    }

    @Test
    void aStartTakesThePortOptionsOfTheLastUnlessItHasAnOffset(@TempDir Path data) {
        new RunDirectory(data).writePortOptions(new PortOptions(1_000, Map.of("redis", 1, "gone", 2)));

        assertThat(portOptions(data, "--port=console=3"))
                .isEqualTo(new PortOptions(1_000, Map.of("redis", 1, "console", 3)));
        assertThat(portOptions(data, "--port-offset=0")).isEqualTo(PortOptions.NONE);
    }

    @Test
    void onKubernetesEitherServerOrBothMayBeTheUsers() {
        var both = Map.of("--external", Set.of(Server.KAFKA, Server.POSTGRES));

        assertThat(options("secure-kubernetes --external")).isEqualTo(both);
        assertThat(options("secure-kubernetes --external=KAFKA --external=POSTGRES"))
                .isEqualTo(both);
        assertThat(options("secure-kubernetes --external=KAFKA")).containsValue(Set.of(Server.KAFKA));
    }

    private static PortOptions portOptions(Path data, String option) {
        CommandLine line = Commands.line();
        line.parseArgs("up", "--data", data.toString(), option);
        return line.<Highwater>getCommand().portOptions();
    }

    /// Parses a command line, and returns its option values by long name.
    private static Map<String, Object> options(String call) {
        CommandLine line = Commands.line();
        ParseResult result = line.parseArgs(Commands.commandFirst(line, call.split(" ")));
        var options = new TreeMap<String, Object>();
        for (CommandLine command : result.asCommandLineList()) {
            command.getParseResult()
                    .matchedOptions()
                    .forEach(option -> options.put(option.longestName(), option.getValue()));
        }
        return options;
    }

    private static Set<String> names(String call) {
        return Stream.of(call.split(" ")).filter(word -> word.startsWith("--")).collect(Collectors.toSet());
    }

    /// Returns the exit code and output of a command line, which must not start any process.
    private static String run(String call) {
        var output = new StringWriter();
        CommandLine line = Commands.line().setOut(new PrintWriter(output)).setErr(new PrintWriter(output));
        int exitCode = Commands.run(line, call.isEmpty() ? new String[0] : call.split(" "));
        return exitCode + " " + output;
    }
}
