package io.highwater.runner.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// A placeholder that provides the help for a command of the start script. It is executed only if the script did not
/// recognise the command.
abstract class ScriptCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // injected by picocli
    private CommandSpec spec;

    @Override
    public Integer call() {
        throw new ParameterException(
                spec.commandLine(), "'%s' has to be the first argument of ./highwater".formatted(spec.name()));
    }
}
