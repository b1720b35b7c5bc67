package io.highwater.broker.core.controller.image;

/// A resource that has configs, such as a topic or a broker.
///
/// @param name the resource name; for a broker the node id, or empty for the cluster-wide default
public record ConfigResource(Type type, String name) {
    /// The resource types, with their codes in the Kafka protocol.
    public enum Type {
        TOPIC(2),
        BROKER(4),
        BROKER_LOGGER(8),
        CLIENT_METRICS(16),
        GROUP(32),
        UNKNOWN(0);

        private final byte id;

        Type(int id) {
            this.id = (byte) id;
        }

        public byte id() {
            return id;
        }

        /// Returns the type with this id, or [#UNKNOWN] if there is none.
        public static Type of(byte id) {
            for (var type : values()) {
                if (type.id == id) {
                    return type;
                }
            }
            return UNKNOWN;
        }
    }

    public static ConfigResource topic(String name) {
        return new ConfigResource(Type.TOPIC, name);
    }

    public static ConfigResource broker(int nodeId) {
        return new ConfigResource(Type.BROKER, Integer.toString(nodeId));
    }

    /// Returns the resource of the cluster-wide broker defaults.
    public static ConfigResource allBrokers() {
        return new ConfigResource(Type.BROKER, "");
    }

    public static ConfigResource group(String groupId) {
        return new ConfigResource(Type.GROUP, groupId);
    }
}
