package io.highwater.runner.command;

import picocli.CommandLine.Command;

@Command(
        name = "new",
        header = "'new service NAME' writes a service of your own, and adds it to the platform.",
        subcommands = NewServiceCommand.class)
final class NewCommand {}
