package io.highwater.runner.replay;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.Retry;
import io.highwater.runner.replay.ReadModelsClient.Status;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Finds the service that has a read model, begins its replay, and prints the progress.
public record ReplayTool(List<ReadModelsClient> services, PrintStream out) {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration FOR_A_RESTART = Duration.ofMinutes(2);

    /// Prints the state of each read model.
    ///
    /// @return whether every service has answered
    public boolean list() throws InterruptedException {
        var problems = new ArrayList<String>();
        var found = findAll(problems);
        found.keySet().forEach(this::print);
        problems.forEach(out::println);
        if (found.isEmpty() && problems.isEmpty()) {
            out.println("no service has a read model, which is a listener with a @ResetHandler");
        }
        return problems.isEmpty();
    }

    /// @param waits whether to print the progress until the read model has caught up
    /// @throws PlatformException if the replay is refused, or its service stays away
    public void replay(String group, String reason, boolean acceptsMissingRecords, boolean waits)
            throws InterruptedException {
        var owner = find(group);
        var service = owner.getValue();
        service.replay(owner.getKey(), System.getProperty("user.name"), reason, acceptsMissingRecords);
        out.printf("%s is cleared, and reads its topics from the start%n", group);
        if (waits) {
            follow(service, group);
        }
    }

    private Map.Entry<Status, ReadModelsClient> find(String group) throws InterruptedException {
        var problems = new ArrayList<String>();
        var found = findAll(problems);
        var groups = found.keySet().stream().map(Status::group).distinct().toList();
        return found.entrySet().stream()
                .filter(each -> each.getKey().group().equals(group))
                .findFirst()
                .orElseThrow(() -> new PlatformException(("the group '%s' is no read model%s. Only a listener with a"
                                + " @ResetHandler can be replayed, because any other may send mail or take money again."
                                + " Read models: %s")
                        .formatted(
                                group,
                                problems.isEmpty()
                                        ? ""
                                        : " of the services that answer (%s)".formatted(String.join("; ", problems)),
                                groups.isEmpty() ? "none" : String.join(", ", groups))));
    }

    private Map<Status, ReadModelsClient> findAll(List<String> problems) throws InterruptedException {
        var found = new LinkedHashMap<Status, ReadModelsClient>();
        for (var service : services) {
            try {
                service.list().forEach(status -> found.putIfAbsent(status, service));
            } catch (PlatformException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return found;
    }

    private void follow(ReadModelsClient service, String group) throws InterruptedException {
        String shown = "";
        while (true) {
            var status = new Retry(FOR_A_RESTART)
                    .ask(service::list).stream()
                            .filter(it -> it.group().equals(group))
                            .findFirst()
                            .orElseThrow(() -> new PlatformException(
                                    "its service has no read model '%s' any more".formatted(group)));
            if (!status.summary().equals(shown)) {
                print(status);
                shown = status.summary();
            }
            if (status.state().equals("CAUGHT_UP")) {
                return;
            }
            Thread.sleep(PAUSE);
        }
    }

    private void print(Status status) {
        out.println(status.group() + " " + status.summary());
    }
}
