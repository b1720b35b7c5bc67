package io.highwater.broker.server.net;

import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.settings.Settings;

/// The limits of one connection.
///
/// @param maxRequestBytes the maximum frame size
/// @param maxRequestsInFlight the number of concurrent requests at which reading pauses
/// @param maxIdleMs the idle time after which the connection is closed; negative means never
record ConnectionSettings(int maxRequestBytes, int maxRequestsInFlight, long maxIdleMs) {
    static ConnectionSettings of(BrokerConfig config) {
        return new ConnectionSettings(
                config.get(Settings.REQUEST_MAX_BYTES),
                config.get(Settings.MAX_REQUESTS_IN_FLIGHT),
                config.get(Settings.CONNECTIONS_MAX_IDLE_MS));
    }
}
