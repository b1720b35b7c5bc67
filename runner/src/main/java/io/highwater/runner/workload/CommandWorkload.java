package io.highwater.runner.workload;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import io.highwater.runner.topology.SharedSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// A project's workload: one command does a unit of work, and another checks the books. `docs/projects.md` lists their
/// variables and files.
public final class CommandWorkload implements Workload {
    /// How long a failed check is repeated. The gauges of the sagas are up to ten seconds old, and an effect in
    /// another system may follow later than the platform can see.
    private static final Duration CHECK_PATIENCE = Duration.ofSeconds(15);

    private static final Pattern SEPARATORS = Pattern.compile("[\\t\\r\\n]");

    private final Rest rest;
    private final RunDirectory directory;
    private final ShellCommand work;
    private final ShellCommand check;
    private final Addresses addresses;
    private final Path folder;
    private final TopicReader topics;

    public CommandWorkload(Rest rest, ShellCommand work, ShellCommand check) {
        this.rest = rest;
        this.directory = rest.directory();
        this.work = work;
        this.check = check;
        this.addresses = Addresses.ofAnyInstanceIn(directory);
        this.folder = directory.root().resolve("experiment");
        this.topics = new TopicReader(
                directory.kafkaClient(directory.ports()),
                ServiceCatalog.current().services().stream()
                        .filter(service -> !service.name().equals(Ports.RELAY))
                        .flatMap(service -> service.writes().stream())
                        .collect(Collectors.toSet()));
    }

    @Override
    public Wording wording() {
        return Wording.UNITS;
    }

    /// Also tries one unit, so that a wrong command is reported at once, and not taken for an outage.
    @Override
    public void open() throws InterruptedException {
        directory.folder("experiment");
        for (String file : List.of("receipts", "messages")) {
            write(file, List.of(), TRUNCATE_EXISTING);
        }
        topics.skip();
        // A check need not expect this call, so only the one after the work counts.
        check.run(environment(Map.of("HIGHWATER_PHASE", "before")), folder)
                .problem()
                .ifPresent(problem -> rest.out().println("before the work, " + problem));
        perform(-1, UUID.randomUUID());
    }

    @Override
    public void perform(int number, UUID key) throws InterruptedException {
        var result = work.run(
                environment(Map.of("HIGHWATER_NUMBER", String.valueOf(number + 1), "HIGHWATER_KEY", key.toString())),
                folder);
        if (result.problem().isPresent()) {
            throw new PlatformException(String.join("\n", complaints(result)));
        }
        write("receipts", List.of(String.join(" ", result.output())), APPEND);
    }

    @Override
    public List<Verdict> check() throws InterruptedException {
        var giveUpAt = Instant.now().plus(CHECK_PATIENCE);
        while (true) {
            boolean isLast = Instant.now().isAfter(giveUpAt);
            collectMessages(_ -> {});
            var result = check.run(environment(Map.of("HIGHWATER_PHASE", "after")), folder);
            if (result.problem().isEmpty() || isLast) {
                return List.of(new Verdict("the books balance", complaints(result)));
            }
            rest.await();
        }
    }

    /// Adds what has been published since the last call to the check's file, and shows it to the observer.
    public void collectMessages(Consumer<ConsumerRecord<String, String>> observer) {
        try (var file = new PrintWriter(Files.newBufferedWriter(folder.resolve("messages"), APPEND))) {
            topics.read(message -> {
                file.println(Stream.of(
                                message.topic(), message.key(), TopicReader.header(message, "ce_type"), message.value())
                        .map(field ->
                                SEPARATORS.matcher(Objects.toString(field, "")).replaceAll(" "))
                        .collect(Collectors.joining("\t")));
                observer.accept(message);
            });
            if (file.checkError()) {
                throw new IOException("the disk has refused the messages");
            }
        } catch (IOException e) {
            throw new PlatformException("cannot write in %s: %s".formatted(folder, e), e);
        }
    }

    private static List<String> complaints(ShellCommand.Result result) {
        return result.problem().stream()
                .flatMap(problem -> Stream.of(List.of(problem), result.errors(), result.output()))
                .flatMap(List::stream)
                .toList();
    }

    private Map<String, String> environment(Map<String, String> own) {
        var environment = new HashMap<>(own);
        ProcessLayout.applications()
                .forEach(name -> environment.put(SharedSettings.variable("HIGHWATER_URL_", name), addresses.of(name)));
        environment.put("HIGHWATER_TOKEN", addresses.token().orElse(""));
        environment.put("HIGHWATER_RUN", folder.toString());
        environment.put("PGHOST", "localhost");
        environment.put("PGPORT", String.valueOf(directory.ports().of(Ports.POSTGRES)));
        environment.put("PGPASSFILE", directory.root().resolve("pgpass").toString());
        return environment;
    }

    private synchronized void write(String file, List<String> lines, OpenOption how) {
        try {
            Files.write(folder.resolve(file), lines, CREATE, how);
        } catch (IOException e) {
            throw new PlatformException("cannot write in %s: %s".formatted(folder, e), e);
        }
    }
}
