package io.highwater.runner.command;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.runner.erase.EraseTool;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "erase",
        header = "Erases what the libraries keep for a business key, such as the id of a person.",
        description = {
            "",
            "In every service, it erases the key's ended sagas, stored replies, scheduled messages,",
            "sent outbox rows and dead letters, but not the service's own tables. This cannot be undone.",
            "It erases nothing while a saga of the key runs, or a service does not answer.",
            ""
        })
final class EraseCommand extends ActuatorCommand {
    @Parameters(paramLabel = "KEY", arity = "1..*", description = "A key of messages, or the business key of a saga.")
    private List<String> keys = List.of();

    @Option(names = "--tenant", paramLabel = "ID", description = "Required if the services have several tenants.")
    private String tenant = "";

    @Option(names = "--dry-run", description = "Only checks whether the erasure would be refused.")
    private boolean isDryRun;

    @Override
    public Integer call() throws InterruptedException {
        var services = ServiceCatalog.current().databaseOwners().stream().map(ServiceDefinition::name);
        var tool = new EraseTool(clientsOf(services.toList()), tenant, System.out);
        var plan = tool.check(keys);
        if (isDryRun) {
            System.out.println("no service refuses the erasure");
            return 0;
        }
        return tool.erase(plan) ? 0 : 1;
    }
}
