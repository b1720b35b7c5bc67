package io.highwater.broker.core.controller.config;

import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.TopicNames;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.metadata.ConfigRecord;
import io.highwater.broker.settings.Bounded;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.SettingTable;
import io.highwater.broker.settings.Settings;
import io.highwater.broker.settings.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Validates config changes of topics, brokers, groups and client metrics subscriptions. As in Apache Kafka, a bad
/// value gives `INVALID_CONFIG` for a topic or group, and `INVALID_REQUEST` for a broker.
public final class ConfigurationValidator {
    private static final int MAX_VALUE_LENGTH = Short.MAX_VALUE;
    private static final String MIN_LAG = "min.compaction.lag.ms";
    private static final String MAX_LAG = "max.compaction.lag.ms";
    private static final String TIMEOUT = "session.timeout.ms";
    private static final String HEARTBEAT = "heartbeat.interval.ms";

    private ConfigurationValidator() {}

    /// Returns the config definitions of a resource type, or empty if it has none here.
    static Optional<SettingTable> table(ConfigResource.Type type) {
        return switch (type) {
            case TOPIC -> Optional.of(Settings.ofTopics());
            case BROKER -> Optional.of(Settings.ofBrokers());
            case GROUP -> Optional.of(Settings.ofGroups());
            case CLIENT_METRICS -> Optional.of(Settings.ofClientMetrics());
            case BROKER_LOGGER, UNKNOWN -> Optional.empty();
        };
    }

    /// Checks that the resource exists.
    ///
    /// @param controllers the ids of nodes that can be configured without being registered as brokers
    static Optional<ApiError> checkResource(MetadataImage image, Set<Integer> controllers, ConfigResource resource) {
        return switch (resource.type()) {
            case TOPIC -> checkTopic(image, resource.name());
            case BROKER -> checkNode(image, controllers, resource.name());
            case GROUP -> checkNamed("group", resource.name());
            case CLIENT_METRICS -> checkNamed("subscription to client metrics", resource.name());
            case BROKER_LOGGER, UNKNOWN ->
                refuse(
                        ErrorCode.INVALID_REQUEST,
                        "Resources of type %s cannot be configured here; topics, brokers, groups and client metrics can."
                                .formatted(resource.type()));
        };
    }

    private static Optional<ApiError> checkTopic(MetadataImage image, String name) {
        if (name.isEmpty()) {
            return refuse(
                    ErrorCode.INVALID_REQUEST,
                    "Default topic resources are not allowed. Defaults of all topics are set on brokers.");
        }
        if (image.topic(name).isPresent()) {
            return Optional.empty();
        }
        return TopicNames.problem(name, image.tenants().namespaceOf(name))
                .map(problem -> new ApiError(ErrorCode.INVALID_TOPIC_EXCEPTION, problem))
                .or(() -> refuse(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                        "The topic '%s' does not exist. Check its name, or create it first.".formatted(name)));
    }

    private static Optional<ApiError> checkNode(MetadataImage image, Set<Integer> controllers, String name) {
        var nodes = new TreeSet<>(controllers);
        nodes.addAll(image.brokers().keySet());
        return name.isEmpty() || nodes.stream().anyMatch(id -> name.equals(Integer.toString(id)))
                ? Optional.empty()
                : refuse(
                        ErrorCode.INVALID_REQUEST,
                        "No node with id %s found. The nodes are %s; the empty name means all.".formatted(name, nodes));
    }

    private static Optional<ApiError> checkNamed(String what, String name) {
        return name.isEmpty()
                ? refuse(ErrorCode.INVALID_REQUEST, "The name of the %s must not be empty.".formatted(what))
                : Optional.empty();
    }

    /// Validates new values. A null value resets its key to the default.
    ///
    /// @param current the current values, for constraints that involve several keys
    /// @param node the controller's static configuration, which has the defaults and ranges for groups
    public static Optional<ApiError> checkValues(
            ConfigResource.Type type,
            Map<String, String> current,
            Map<String, @Nullable String> values,
            Map<String, String> node) {
        var table = table(type);
        for (var value : values.entrySet()) {
            if (value.getValue() == null) {
                // A reset to the default is accepted even if nothing was set.
                continue;
            }
            var isOfBroker = type == ConfigResource.Type.BROKER;
            var misplaced = Settings.misplaced(value.getKey()).filter(_ -> isOfBroker);
            if (misplaced.isPresent()) {
                return refuse(ErrorCode.INVALID_REQUEST, "%s: %s.".formatted(value.getKey(), misplaced.get()));
            }
            var setting = table.flatMap(settings -> settings.find(value.getKey()))
                    .or(() -> Settings.ofOneListener(value.getKey()).filter(_ -> isOfBroker));
            var refusal = setting.isEmpty()
                    ? checkUnknown(type, value.getKey(), Objects.requireNonNull(value.getValue()))
                    : checkValue(type, bounded(setting.get(), node), Objects.requireNonNull(value.getValue()));
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        return checkTogether(
                type,
                after(type == ConfigResource.Type.GROUP ? defaultsOfGroups(node) : Map.of(), after(current, values)));
    }

    private static Setting<?> bounded(Setting<?> setting, Map<String, String> node) {
        return Settings.BOUNDED_BY_BROKER.stream()
                .filter(bounded -> bounded.setting().equals(setting))
                .<Setting<?>>map(bounded -> bounded.at(node))
                .findFirst()
                .orElse(setting);
    }

    private static Map<String, String> defaultsOfGroups(Map<String, String> node) {
        return Settings.BOUNDED_BY_BROKER.stream()
                .map(Bounded::setting)
                .collect(Collectors.toMap(
                        Setting::name, setting -> setting.ofBroker().in(node).toString()));
    }

    /// Checks the scope of broker configs: some are per-broker only, and some cluster-wide only. The controller and
    /// every leader must use the same `min.insync.replicas`, or records can be lost.
    static Optional<ApiError> checkAgreed(ConfigResource resource, Map<String, @Nullable String> values) {
        if (resource.equals(ConfigResource.allBrokers())) {
            var ofOne = values.entrySet().stream()
                    .filter(value -> value.getValue() != null && isOfOneBroker(value.getKey()))
                    .map(Map.Entry::getKey)
                    .sorted()
                    .toList();
            return ofOne.isEmpty()
                    ? Optional.empty()
                    : refuse(
                            ErrorCode.INVALID_REQUEST,
                            "Cannot update these configs at default cluster level, broker id must be specified: %s"
                                    .formatted(ofOne));
        }
        var isOneBroker = resource.type() == ConfigResource.Type.BROKER
                && !resource.name().isEmpty();
        return ElectionConfig.KEYS.stream()
                .filter(key -> isOneBroker && values.get(key) != null)
                .sorted()
                .findFirst()
                .flatMap(key -> refuse(
                        ErrorCode.INVALID_CONFIG,
                        "Broker-level %s cannot be altered: it must be the same on all brokers. Set it for all, or for a topic."
                                .formatted(key)));
    }

    /// Validates `cordoned.log.dirs`, which may be set only if all brokers support cordoning.
    static Optional<ApiError> checkCordoned(
            MetadataImage image, ConfigResource resource, Map<String, @Nullable String> values) {
        var wanted =
                resource.type() == ConfigResource.Type.BROKER ? values.get(Settings.CORDONED_LOG_DIRS.name()) : null;
        if (wanted == null) {
            return Optional.empty();
        }
        if (!Features.hasCordonedDirectories(image)) {
            return refuse(
                    ErrorCode.INVALID_CONFIG,
                    "The cordoned.log.dirs configuration value cannot be set because it requires metadata.version >= %s on all brokers."
                            .formatted(Features.WITH_CORDONED_DIRECTORIES));
        }
        var names = Setting.elements(wanted);
        return names.contains("*") && names.size() > 1
                ? refuse(
                        ErrorCode.INVALID_REQUEST,
                        "When cordoned.log.dirs is set to *, it must not contain other values")
                : Optional.empty();
    }

    private static boolean isOfOneBroker(String name) {
        return name.startsWith("listener.name.") || name.equals(Settings.CORDONED_LOG_DIRS.name());
    }

    /// Rejects an unknown key, except on a broker, where it may belong to a plugin or a monitoring agent.
    private static Optional<ApiError> checkUnknown(ConfigResource.Type type, String name, String value) {
        return type == ConfigResource.Type.BROKER
                ? checkLength(ErrorCode.INVALID_REQUEST, name, value)
                : refuse(
                        type == ConfigResource.Type.CLIENT_METRICS
                                ? ErrorCode.INVALID_REQUEST
                                : ErrorCode.INVALID_CONFIG,
                        "Unknown %s config name: %s. Known are %s.".formatted(readable(type), name, known(type)));
    }

    private static String readable(ConfigResource.Type type) {
        return type.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String known(ConfigResource.Type type) {
        return table(type).map(table -> String.join(", ", table.names())).orElse("none");
    }

    private static Optional<ApiError> checkValue(ConfigResource.Type type, Setting<?> setting, String value) {
        if (setting.isReadOnly()) {
            return refuse(
                    ErrorCode.INVALID_REQUEST,
                    "%s cannot be changed while the broker runs; put it into its configuration file."
                            .formatted(setting.name()));
        }
        var error = badValue(type, setting, value);
        return checkLength(error, setting.name(), value)
                .or(() -> setting.violation(value)
                        .map(allowed -> new ApiError(
                                error,
                                "Invalid value %s for configuration %s: it must be %s."
                                        .formatted(
                                                setting.isSensitive() ? "(hidden)" : value, setting.name(), allowed))));
    }

    private static Optional<ApiError> checkLength(ErrorCode error, String name, String value) {
        return value.length() <= MAX_VALUE_LENGTH
                ? Optional.empty()
                : refuse(
                        error,
                        "The value of %s has %s characters, at most %s are allowed."
                                .formatted(name, value.length(), MAX_VALUE_LENGTH));
    }

    /// Returns the error code for a bad value. For a client metrics subscription, a number out of range gives
    /// `INVALID_REQUEST`, but a non-numeric value gives `INVALID_CONFIG`.
    private static ErrorCode badValue(ConfigResource.Type type, Setting<?> setting, String value) {
        var isOutOfRange =
                type == ConfigResource.Type.CLIENT_METRICS && setting.type() == Type.INT && setting.isOfType(value);
        return type == ConfigResource.Type.BROKER || isOutOfRange
                ? ErrorCode.INVALID_REQUEST
                : ErrorCode.INVALID_CONFIG;
    }

    // ---- constraints across keys

    static Map<String, String> after(Map<String, String> current, Map<String, ? extends @Nullable String> values) {
        var after = new HashMap<>(current);
        values.forEach((name, value) -> {
            if (value == null) {
                after.remove(name);
            } else {
                after.put(name, value);
            }
        });
        return after;
    }

    private static Optional<ApiError> checkTogether(ConfigResource.Type type, Map<String, String> values) {
        return switch (type) {
            case TOPIC -> checkOrder(type, values, MIN_LAG, MAX_LAG, true);
            case GROUP ->
                checkOrder(type, values, "consumer." + HEARTBEAT, "consumer." + TIMEOUT, false)
                        .or(() -> checkOrder(type, values, "share." + HEARTBEAT, "share." + TIMEOUT, false))
                        .or(() -> checkOrder(type, values, "streams." + HEARTBEAT, "streams." + TIMEOUT, false));
            case BROKER, BROKER_LOGGER, CLIENT_METRICS, UNKNOWN -> Optional.empty();
        };
    }

    private static Optional<ApiError> checkOrder(
            ConfigResource.Type type, Map<String, String> values, String lower, String upper, boolean mayBeEqual) {
        var low = number(type, values, lower);
        var high = number(type, values, upper);
        return low < high || (mayBeEqual && low == high)
                ? Optional.empty()
                : refuse(
                        ErrorCode.INVALID_CONFIG,
                        "%s (%s) must be smaller than %s (%s).".formatted(lower, low, upper, high));
    }

    private static long number(ConfigResource.Type type, Map<String, String> values, String name) {
        var set = values.get(name);
        var text = set == null
                ? table(type)
                        .flatMap(table -> table.find(name))
                        .flatMap(Setting::defaultIfAny)
                        .orElse("0")
                : set;
        return Long.parseLong(text.trim());
    }

    // ---- records

    /// Returns the records that apply the new values to the resource, omitting unchanged values.
    public static List<MetadataRecord> records(
            MetadataImage image, ConfigResource resource, Map<String, @Nullable String> values) {
        var current = image.config(resource);
        var records = new ArrayList<MetadataRecord>();
        for (var value : new TreeMap<>(values).entrySet()) {
            if (!Objects.equals(current.get(value.getKey()), value.getValue())) {
                records.add(record(resource, value.getKey(), value.getValue()));
            }
        }
        return records;
    }

    static MetadataRecord record(ConfigResource resource, String name, @Nullable String value) {
        return MetadataRecord.of(new ConfigRecord()
                .resourceType(resource.type().id())
                .resourceName(resource.name())
                .name(name)
                .value(value));
    }

    private static Optional<ApiError> refuse(ErrorCode error, String message) {
        return Optional.of(new ApiError(error, message));
    }
}
