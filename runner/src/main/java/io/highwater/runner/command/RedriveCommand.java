package io.highwater.runner.command;

import io.highwater.kafka.deadletter.Selection;
import io.highwater.runner.redrive.DeadLetterTool;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "redrive",
        header = "Hands dead letters to the group that failed, and to no other.",
        description = {
            "",
            "A record that a service could not handle is in the topic TOPIC-dlt. Correct the service first.",
            ""
        })
final class RedriveCommand extends DeadLetterCommand {

    @Parameters(paramLabel = "TOPIC", description = TOPIC)
    private String topic = "";

    @Option(names = "--overtaken", description = "Also those that a later record of their key has overtaken.")
    private boolean isInAnyOrder;

    @Option(names = "--dry-run", description = "Only shows what would happen.")
    private boolean isDryRun;

    @Option(names = "--plan", paramLabel = "TOKEN", description = PLAN)
    private String token = "";

    @Option(
            names = "--rate",
            paramLabel = "N",
            converter = WholeNumber.Rate.class,
            description = "At most N records a second; 10 by default.")
    private int rate = 10;

    @Option(names = "--reason", paramLabel = "TEXT", description = REASON)
    private String reason = "";

    @Override
    boolean run(DeadLetterTool tool) throws InterruptedException, ExecutionException {
        var action = isInAnyOrder ? Selection.Action.REDRIVE_IN_ANY_ORDER : Selection.Action.REDRIVE;
        return tool.run(
                new Selection(action, tool.find(topic), group, text),
                new DeadLetterTool.Options(
                        isDryRun, token, reason, Duration.ofSeconds(1).dividedBy(rate)));
    }
}
