package io.highwater.runner.command;

import io.highwater.runner.chaos.ChaosExperiment;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.workload.Workload;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "chaos",
        header = "Kills, restarts and pauses processes at random while work comes.",
        description = {
            "",
            "It hits every instance, and also restarts a service while its database is down.",
            "Exits with 0 only if the platform comes to rest afterwards, and the books balance.",
            ""
        })
final class ChaosCommand extends PlatformCommand {
    @Option(
            names = "--seconds",
            paramLabel = "N",
            converter = WholeNumber.Seconds.class,
            description = "How long it goes on, without the time for which it keeps the database down; 600 by default.")
    private int seconds = 600;

    @Option(
            names = "--rate",
            paramLabel = "N",
            converter = WholeNumber.Rate.class,
            description = "Units of work a second; 2 by default.")
    private int rate = 2;

    @Option(
            names = "--seed",
            paramLabel = "N",
            converter = WholeNumber.Seed.class,
            description = "Does the same to the same processes as an earlier run with this number.")
    private int seed = ThreadLocalRandom.current().nextInt(1_000_000);

    @Mixin
    private WorkOptions work = new WorkOptions();

    @Override
    public Integer call() throws InterruptedException {
        RunDirectory directory = highwater().directory();
        Workload workload = work.commands(directory)
                .map(Workload.class::cast)
                .orElseGet(() ->
                        WorkOptions.builtIn(BuiltInWork::servicesOfWorkload).workload(directory));
        return new ChaosExperiment(directory, workload, System.out, seed, rate, Duration.ofSeconds(seconds)).run();
    }
}
