package io.highwater.broker.core.controller.image;

import io.highwater.broker.protocol.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The registration of a broker.
///
/// @param epoch the broker epoch, which is the offset of the registration record
/// @param incarnationId an id that is unique to each run of the broker process
/// @param fenced whether the broker is registered but must not be used
/// @param inControlledShutdown whether the broker is shutting down
/// @param features the feature levels that the broker supports
/// @param logDirs the ids of the broker's log directories
/// @param cordoned the log directories that accept no new replicas
public record BrokerImage(
        int id,
        long epoch,
        Uuid incarnationId,
        List<Endpoint> endpoints,
        Optional<String> rack,
        boolean fenced,
        boolean inControlledShutdown,
        Map<String, SupportedLevels> features,
        List<Uuid> logDirs,
        List<Uuid> cordoned) {
    public BrokerImage {
        endpoints = List.copyOf(endpoints);
        features = Map.copyOf(features);
        logDirs = List.copyOf(logDirs);
        cordoned = List.copyOf(cordoned);
    }

    /// An address of the broker.
    ///
    /// @param listener         name of the listener
    /// @param securityProtocol 0 plaintext, 1 TLS, 2 SASL plaintext, 3 SASL over TLS
    public record Endpoint(String listener, String host, int port, short securityProtocol) {}

    /// The range of a feature's levels that a broker supports.
    public record SupportedLevels(short min, short max) {}

    /// Whether the broker may lead and be assigned new replicas.
    public boolean isActive() {
        return !fenced && !inControlledShutdown;
    }

    /// Returns false if all of the broker's log directories are cordoned (KIP-1066).
    public boolean takesNewReplicas() {
        return logDirs.isEmpty() || !cordoned.containsAll(logDirs);
    }

    public Optional<Endpoint> endpoint(String listener) {
        return endpoints.stream().filter(e -> e.listener().equals(listener)).findFirst();
    }

    BrokerImage withFenced(boolean nowFenced) {
        return new BrokerImage(
                id,
                epoch,
                incarnationId,
                endpoints,
                rack,
                nowFenced,
                inControlledShutdown,
                features,
                logDirs,
                cordoned);
    }

    BrokerImage withInControlledShutdown(boolean now) {
        return new BrokerImage(id, epoch, incarnationId, endpoints, rack, fenced, now, features, logDirs, cordoned);
    }

    BrokerImage withLogDirs(List<Uuid> dirs) {
        return new BrokerImage(
                id, epoch, incarnationId, endpoints, rack, fenced, inControlledShutdown, features, dirs, cordoned);
    }

    BrokerImage withCordoned(List<Uuid> dirs) {
        return new BrokerImage(
                id, epoch, incarnationId, endpoints, rack, fenced, inControlledShutdown, features, logDirs, dirs);
    }
}
