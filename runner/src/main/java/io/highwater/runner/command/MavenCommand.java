package io.highwater.runner.command;

import picocli.CommandLine.Command;

@Command(
        name = "mvn",
        header = "Runs Maven on a JDK 25, whatever the default java is.",
        description = {"", "It takes Maven's arguments. To format the code: ./highwater mvn spotless:apply", ""})
final class MavenCommand extends ScriptCommand {}
