package io.highwater.testkit.internal.isolated;

import io.highwater.testkit.internal.bridge.Launcher;
import io.highwater.testkit.internal.bridge.RunningBroker;
import java.util.Map;

/// The entry point of this package, which is instantiated by reflection.
public final class BrokerLauncher implements Launcher {
    @Override
    public RunningBroker start(Map<String, String> settings) {
        return new IsolatedBroker(settings);
    }
}
