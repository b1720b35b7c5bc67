package io.highwater.runner.command;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.replay.ReadModelsClient;
import io.highwater.runner.replay.ReplayTool;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "replay",
        header = "Clears a read model, and builds it anew from its topics.",
        description = {
            "",
            "A read model is a listener with a @ResetHandler. After Ctrl-C the replay goes on.",
            "Without GROUP, the command only shows how far each read model is.",
            ""
        })
final class ReplayCommand extends ActuatorCommand {
    @Parameters(paramLabel = "GROUP", arity = "0..1", description = "The read model's consumer group.")
    private String group = "";

    @Option(
            names = "--accept-missing-records",
            description = "Also if a topic has lost its beginning, which the read model then lacks.")
    private boolean acceptsMissingRecords;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Kept in the service's table inbox_replay.")
    private String reason = "";

    @Option(names = "--detach", description = "Returns once the read model is cleared.")
    private boolean isDetached;

    @Override
    public Integer call() throws InterruptedException {
        var services =
                clientsOf(ServiceCatalog.current().consumersWithDatabase()).values();
        var tool = new ReplayTool(services.stream().map(ReadModelsClient::new).toList(), System.out);
        if (group.isEmpty()) {
            return tool.list() ? 0 : 1;
        }
        tool.replay(group, reason, acceptsMissingRecords, !isDetached);
        return 0;
    }
}
