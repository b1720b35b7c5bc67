package io.highwater.runner.command;

import picocli.CommandLine.Command;

@Command(
        name = "new",
        header = "Writes a 'project NAME' of your own, a 'service NAME' in it, or its 'deployment' for Kubernetes.",
        subcommands = {NewProjectCommand.class, NewServiceCommand.class, NewDeploymentCommand.class})
final class NewCommand {}
