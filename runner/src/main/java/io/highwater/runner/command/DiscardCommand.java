package io.highwater.runner.command;

import io.highwater.kafka.deadletter.Selection;
import io.highwater.runner.PlatformException;
import io.highwater.runner.redrive.DeadLetterTool;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "discard", header = "Deletes dead letters, so that no service ever handles them.")
final class DiscardCommand extends DeadLetterCommand {

    @Parameters(paramLabel = "TOPIC", description = TOPIC)
    private String topic = "";

    @Option(names = "--dry-run", description = "Only shows what would happen.")
    private boolean isDryRun;

    @Option(names = "--plan", paramLabel = "TOKEN", description = PLAN)
    private String token = "";

    @Option(names = "--reason", paramLabel = "TEXT", description = "Required. " + REASON)
    private String reason = "";

    @Override
    boolean run(DeadLetterTool tool) throws InterruptedException, ExecutionException {
        if (reason.isBlank() && !isDryRun) {
            throw new PlatformException("nothing was discarded: say why with --reason");
        }
        return tool.run(
                new Selection(Selection.Action.DISCARD, tool.find(topic), group, text),
                new DeadLetterTool.Options(isDryRun, token, reason, Duration.ZERO));
    }
}
