package io.highwater.connect.sink;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;

/// Writes each shipped order to `DIRECTORY/DAY/ORDER.json`. Requires `StringConverter` as value converter.
public final class ShippedOrdersConnector extends SinkConnector {
    static final String DIRECTORY = "directory";
    static final String VERSION = "1";

    private Map<String, String> settings = Map.of();

    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define(
                        DIRECTORY,
                        ConfigDef.Type.STRING,
                        ConfigDef.Importance.HIGH,
                        "A folder that all workers share.");
    }

    @Override
    public void start(Map<String, String> settings) {
        this.settings = settings;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return ShippedOrdersTask.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return Collections.nCopies(maxTasks, settings);
    }

    @Override
    public void stop() {}

    @Override
    public String version() {
        return VERSION;
    }
}
