package io.highwater.runner.command;

import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.platform.Platform;
import io.highwater.runner.rebalance.PartitionReassigner;
import io.highwater.runner.topology.Ports;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "add", header = "Adds a broker to the running platform and moves a fair share of the partitions to it.")
final class AddBrokerCommand extends PlatformCommand {
    @Option(
            names = "--throttle",
            paramLabel = "MB",
            converter = WholeNumber.Rate.class,
            description = "Megabytes a second that may move; 20 by default.")
    private int megabytes = 20;

    @Mixin
    private HealthTimeoutOption healthTimeout = new HealthTimeoutOption();

    @Override
    public Integer call() throws InterruptedException {
        RunDirectory directory = highwater().directory();
        String name = Platform.addBroker(highwater().installation(), directory, healthTimeout.duration());
        System.out.println(name + " is healthy");
        Ports ports = directory.ports();
        Consumer<String> report = System.out::println;
        try (var share = new PartitionReassigner(directory.kafkaClient(ports), megabytes, report)) {
            share.moveTo(ports.brokers().indexOf(name) + 1);
        }
        return 0;
    }
}
