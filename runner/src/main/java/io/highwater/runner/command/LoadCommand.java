package io.highwater.runner.command;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.load.CommandRounds;
import io.highwater.runner.load.LoadTest;
import io.highwater.runner.load.Rounds;
import io.highwater.runner.workload.CommandWorkload;
import io.highwater.runner.workload.Rest;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "load",
        header = "Measures how long work takes, and what each process needs for it.",
        description = {"", "Without --rate: at 20 units a second, at 100, and at the highest rate that lasts.", ""})
final class LoadCommand extends PlatformCommand {
    @Option(
            names = "--rate",
            paramLabel = "N",
            converter = WholeNumber.Rate.class,
            description = "Only at N units of work a second.")
    private int rate;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            converter = WholeNumber.Seconds.class,
            description = "How long work is offered at each rate; 30 by default.")
    private int seconds = 30;

    @Option(
            names = "--audit",
            description = "Also checks that each unit took effect once, as is always done with a --check command. No"
                    + " other client may work meanwhile.")
    private boolean audit;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "A platform that another machine or docker compose runs, as for 'demo'. Not with --work.")
    private String url = "";

    @Mixin
    private WorkOptions work = new WorkOptions();

    @Override
    public Integer call() throws InterruptedException {
        RunDirectory directory = highwater().directory();
        String elsewhere = url.isEmpty() ? highwater().url() : url;
        Optional<CommandWorkload> commands = work.commands(directory);
        if (commands.isPresent() && !elsewhere.isEmpty()) {
            throw new PlatformException("a command of your own needs a platform of './highwater up'; leave out --url");
        }
        Rounds rounds = commands.isPresent()
                ? new CommandRounds(new Rest(directory, System.out), commands.get())
                : WorkOptions.builtIn(BuiltInWork::servicesOfRounds).rounds(highwater(), elsewhere, audit);
        var platform = Optional.of(directory).filter(_ -> elsewhere.isEmpty());
        return new LoadTest(rounds, platform, System.out, Duration.ofSeconds(seconds)).run(rate);
    }
}
