package io.highwater.runner.command;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.replay.ReadModelsClient;
import io.highwater.runner.replay.ReplayTool;
import io.highwater.runner.topology.Instance;
import java.util.List;
import java.util.stream.Stream;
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
final class ReplayCommand extends PlatformCommand {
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

    @Option(
            names = "--url",
            paramLabel = "URL",
            description =
                    "The address of the application, or a pattern for all services, such as http://{service}:8080.")
    private String url = "";

    @Override
    public Integer call() throws InterruptedException {
        var tool = new ReplayTool(clients(url.isEmpty() ? highwater().url() : url), System.out);
        if (group.isEmpty()) {
            return tool.list() ? 0 : 1;
        }
        tool.replay(group, reason, acceptsMissingRecords, !isDetached);
        return 0;
    }

    private List<ReadModelsClient> clients(String address) {
        return instancesByService(address.replaceAll("/+$", ""))
                .map(instances -> new ReadModelsClient(instances, highwater().tokenFor(address)))
                .toList();
    }

    private Stream<List<String>> instancesByService(String root) {
        var services = ServiceCatalog.current().consumersWithDatabase().stream();
        if (root.isEmpty()) {
            var layout = highwater().directory().layout();
            var local = Addresses.local(highwater().ports());
            return services.map(service -> Stream.concat(
                            Stream.of(service),
                            layout.instancesOf(service).stream().map(Instance::name))
                    .distinct()
                    .map(local::of)
                    .toList());
        }
        Addresses.parse(root);
        return root.contains("{service}")
                ? services.map(service -> List.of(root.replace("{service}", service)))
                : Stream.of(List.of(root));
    }
}
