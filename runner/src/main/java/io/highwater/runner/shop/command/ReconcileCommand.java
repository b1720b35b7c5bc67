package io.highwater.runner.shop.command;

import io.highwater.runner.PlatformException;
import io.highwater.runner.command.Confirmation;
import io.highwater.runner.command.KafkaClusterOptions;
import io.highwater.runner.command.WholeNumber;
import io.highwater.runner.shop.reconcile.Reconciler;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "reconcile",
        header = "Checks that orders, sagas, payments and stock agree, and repairs them after a restore.",
        description = {
            "",
            "It lists each order that disagrees with the log or stands still. Orders under way are no finding.",
            "Exits with 0 only if it finds nothing, or nothing after its repairs.",
            ""
        })
final class ReconcileCommand extends ShopCommand {
    private static final int MAX_REASON_CHARS = 1000;

    @Option(names = "--repair", description = "Shows the repairs that follow from the log, asks, and makes them.")
    private boolean repair;

    @Option(
            names = {"-y", "--yes"},
            description = "With --repair, does not ask.")
    private boolean yes;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Kept in the audit of each repair.")
    private String reason = "reconcile --repair";

    @Option(
            names = "--stalled-after",
            paramLabel = "SECONDS",
            converter = WholeNumber.Seconds.class,
            description = "An order without progress for so long stands still; 120 by default.")
    private int stalledAfterSeconds = 120;

    @Option(
            names = "--bootstrap-servers",
            paramLabel = "LIST",
            description = "The Kafka cluster, where the data directory does not know it.")
    private String bootstrapServers = "";

    @Mixin
    private ServicesUrlOption url = new ServicesUrlOption();

    @Override
    public Integer call() throws InterruptedException {
        if (reason.isBlank() || reason.length() > MAX_REASON_CHARS) {
            throw new PlatformException("--reason takes 1 to %s characters".formatted(MAX_REASON_CHARS));
        }
        var reconcile = new Reconciler(
                url.addresses(highwater()), cluster(), Duration.ofSeconds(stalledAfterSeconds), System.out);
        return repair ? reconcile.repair(reason, count -> yes || agrees(count)) : reconcile.check();
    }

    private Map<String, Object> cluster() {
        var directory = highwater().directory();
        // Reading another platform's topics would make a repair apply that platform's orders to this one.
        if (url.isGiven(highwater()) && KafkaClusterOptions.of(bootstrapServers).isEmpty()) {
            throw new PlatformException("with --url, name the same platform's cluster by --bootstrap-servers");
        }
        var servers = url.isGiven(highwater()) || directory.isNew()
                ? KafkaClusterOptions.of(bootstrapServers)
                : bootstrapServers;
        return KafkaClusterOptions.client(
                directory,
                servers.isEmpty() ? highwater().ports() : highwater().ports().withBootstrapServers(servers));
    }

    private static boolean agrees(long count) {
        var agrees = Confirmation.ask("Make these %s repairs?".formatted(count));
        if (!agrees) {
            System.out.println("They are not made. --yes makes them without asking.");
        }
        return agrees;
    }
}
