package io.highwater.runner.command;

import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.load.Rounds;
import io.highwater.runner.workload.Workload;
import java.util.List;

/// The work that `chaos` and `load` offer if the user names no commands. It is a service provider in the runner's jar.
public interface BuiltInWork {
    /// Returns the services that [#workload] needs.
    List<String> servicesOfWorkload();

    Workload workload(RunDirectory directory);

    /// Returns the services that [#rounds] need.
    List<String> servicesOfRounds();

    /// @param url the address of a platform that runs elsewhere, or an empty string
    /// @param audit whether the books are checked too
    Rounds rounds(Highwater highwater, String url, boolean audit) throws InterruptedException;
}
