package io.highwater.runner.command;

import io.highwater.runner.redrive.DeadLetterTool;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "dead-letters", header = "Lists the records that services could not handle, with who failed and why.")
final class DeadLettersCommand extends DeadLetterCommand {

    @Parameters(paramLabel = "TOPIC", arity = "0..1", description = TOPIC + " All by default.")
    private String topic = "";

    @Override
    boolean run(DeadLetterTool tool) throws InterruptedException, ExecutionException {
        tool.list(topic, group, text);
        return true;
    }
}
