package io.highwater.testkit.isolated;

import io.highwater.testkit.bridge.Launcher;
import io.highwater.testkit.bridge.RunningBroker;
import java.util.Map;

/// The entry point of this package, which is instantiated by reflection.
public final class BrokerLauncher implements Launcher {
    @Override
    public RunningBroker start(Map<String, String> settings) {
        return new IsolatedBroker(settings);
    }
}
