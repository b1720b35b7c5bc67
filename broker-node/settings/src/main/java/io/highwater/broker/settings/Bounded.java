package io.highwater.broker.settings;

import java.util.Map;

/// A group setting, together with the two broker settings that define its minimum and maximum.
public record Bounded(Setting<Integer> setting, Setting<Integer> least, Setting<Integer> most) {
    /// Returns the setting, limited to the range that a broker's configuration defines.
    ///
    /// @param broker the broker's configuration
    public Setting<Integer> at(Map<String, String> broker) {
        return setting.limitedTo(new Limit.Range(least.in(broker), most.in(broker), least.in(broker)));
    }
}
