package io.highwater.runner.command;

import io.highwater.runner.platform.Restart;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "restart",
        header = "Builds what has changed in a service, and restarts that service alone.",
        description = {"", "If the build fails, the old one keeps running.", ""})
final class RestartCommand extends PlatformCommand {
    @Parameters(paramLabel = "SERVICE", description = "Its name in services.yml.")
    private String service = "";

    @Mixin
    private HealthTimeoutOption healthTimeout = new HealthTimeoutOption();

    @Override
    public Integer call() throws InterruptedException {
        new Restart(highwater().installation(), healthTimeout.duration(), System.out).restart(service);
        return 0;
    }
}
