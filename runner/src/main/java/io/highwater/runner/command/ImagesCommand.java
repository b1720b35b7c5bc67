package io.highwater.runner.command;

import io.highwater.runner.launch.Images;
import picocli.CommandLine.Command;

@Command(
        name = "images",
        header = "Builds the Docker images that a project needs: broker, relay, console and runner.",
        description = {"", "Their tag is the version of this Highwater. They are not published.", ""})
final class ImagesCommand extends PlatformCommand {
    @Override
    public Integer call() throws InterruptedException {
        new Images(highwater().installation()).build(System.out::println);
        return 0;
    }
}
