package io.highwater.runner;

import io.highwater.runner.command.Commands;

/// The entry point of `./highwater`; its commands are in [io.highwater.runner.command].
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        System.exit(Commands.run(arguments));
    }
}
