package io.highwater.broker.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.config.InvalidConfigurationException;
import io.highwater.broker.server.store.ObjectStore;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreSettingsTest {
    private static final Map<String, String> ENVIRONMENT =
            Map.of("AWS_ACCESS_KEY_ID", "id\n", "AWS_SECRET_ACCESS_KEY", "hush", "AWS_REGION", "eu-west-1");

    private static ObjectStore open(String key, String value, Map<String, String> environment) {
        var settings =
                new HashMap<>(Map.of("remote.log.storage.system.enable", "true", "highwater.remote.s3.bucket", "logs"));
        settings.put("highwater.remote." + key, value);
        return new StoreSettings(BrokerConfig.of(settings), environment).open().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "s3.prefix, /a//b, https://logs.s3.eu-west-1.amazonaws.com/a/b/",
        "s3.bucket, my.logs, https://s3.eu-west-1.amazonaws.com/my.logs/",
        "s3.endpoint, http://store.example:9000/, http://store.example:9000/logs/"
    })
    void theSettingsMakeAnAddress(String key, String value, String address) {
        try (var store = open(key, value, ENVIRONMENT)) {
            assertThat(store).hasToString(address);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "s3.bucket, s3://logs",
        "s3.endpoint, store:9000",
        "s3.endpoint, https://id:hush@store",
        "s3.region, EU West",
        "directory, /history"
    })
    void aBadValueIsRefusedByItsName(String key, String value) {
        assertThatThrownBy(() -> open(key, value, ENVIRONMENT))
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining(key)
                .hasMessageNotContaining("hush");
    }

    @Test
    void theChainNeedsNoKeysAndLeavesTheEndpointToTheSdk() {
        try (var store = open("s3.credentials.chain.enable", "true", Map.of())) {
            assertThat(store).hasToString("s3://logs/");
        }
    }

    @Test
    void theChainExcludesKeysInTheSettings() {
        var config = BrokerConfig.of(Map.of(
                "remote.log.storage.system.enable", "true",
                "highwater.remote.s3.bucket", "logs",
                "highwater.remote.s3.credentials.chain.enable", "true",
                "highwater.remote.s3.access.key.id", "id"));
        assertThatThrownBy(new StoreSettings(config, Map.of())::open).hasMessageContaining("not both");
    }

    @Test
    void missingKeysAreNamed() {
        assertThatThrownBy(() -> open("s3.prefix", "", Map.of())).hasMessageContaining("AWS_SECRET_ACCESS_KEY");
    }
}
