package io.highwater.broker.core.controller.config;

import io.highwater.broker.core.controller.config.EffectiveConfig.Value;
import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.TenantKeys;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.core.controller.image.TopicNames;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DescribeConfigsRequest;
import io.highwater.broker.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.highwater.broker.protocol.message.DescribeConfigsResponse;
import io.highwater.broker.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.highwater.broker.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.highwater.broker.protocol.message.DescribeConfigsResponse.DescribeConfigsSynonym;
import io.highwater.broker.protocol.message.ListConfigResourcesRequest;
import io.highwater.broker.protocol.message.ListConfigResourcesResponse;
import io.highwater.broker.settings.Scope;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import io.highwater.broker.settings.Synonym;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Handles DescribeConfigs on one node: returns each config of a resource with its value, its source and the synonyms
/// that it overrides. The caller authorizes the request first.
public final class ConfigDescriptions {
    private final int nodeId;
    private final ConfigResource self;
    private final Map<String, String> staticConfig;

    /// @param staticConfig the values that the node's configuration sets explicitly, by key
    public ConfigDescriptions(int nodeId, Map<String, String> staticConfig) {
        this.nodeId = nodeId;
        this.self = ConfigResource.broker(nodeId);
        this.staticConfig = Map.copyOf(staticConfig);
    }

    /// Returns the effective config of a topic on this node, by key.
    public Map<String, String> topicConfig(MetadataImage image, String topic) {
        return effective(image, ConfigResource.topic(topic)).topic();
    }

    /// Returns a topic's `min.insync.replicas` as the controller resolves it.
    public int minInSync(MetadataImage image, String topic) {
        return ElectionConfig.of(image, topic, staticConfig).minInSync();
    }

    public DescribeConfigsResponse describe(MetadataImage image, DescribeConfigsRequest request) {
        var response = new DescribeConfigsResponse();
        for (var wanted : request.resources()) {
            response.results().add(describe(image, wanted, request));
        }
        return response;
    }

    /// Describes one resource of the request.
    public DescribeConfigsResult describe(
            MetadataImage image, DescribeConfigsResource wanted, DescribeConfigsRequest request) {
        var resource = new ConfigResource(ConfigResource.Type.of(wanted.resourceType()), wanted.resourceName());
        var result =
                new DescribeConfigsResult().resourceType(wanted.resourceType()).resourceName(wanted.resourceName());
        var refusal = refuse(image, resource);
        if (refusal.isPresent()) {
            return result.errorCode(refusal.get().error().code())
                    .errorMessage(refusal.get().message());
        }
        var keys = wanted.configurationKeys();
        Set<String> names = keys == null ? Set.of() : Set.copyOf(keys);
        for (var entry : entries(image, resource)) {
            if (names.isEmpty() || names.contains(entry.name())) {
                result.configs().add(entry.describe(request));
            }
        }
        return result;
    }

    private Optional<ApiError> refuse(MetadataImage image, ConfigResource resource) {
        var isForeignBroker = resource.type() == ConfigResource.Type.BROKER
                && !resource.name().isEmpty()
                && !resource.name().equals(Integer.toString(nodeId));
        if (isForeignBroker) {
            return Optional.of(new ApiError(
                    ErrorCode.INVALID_REQUEST,
                    "Unexpected broker id, expected %s or empty string, but received %s. Ask each node for its own configuration."
                            .formatted(nodeId, resource.name())));
        }
        if (resource.type() == ConfigResource.Type.TOPIC && resource.name().isEmpty()) {
            return Optional.of(new ApiError(
                    ErrorCode.INVALID_TOPIC_EXCEPTION,
                    TopicNames.problem(resource.name()).orElse("")));
        }
        return ConfigurationValidator.checkResource(image, Set.of(nodeId), resource);
    }

    /// Returns this node's effective value: the dynamic config, else the static config, else the default.
    public <T> T brokerValue(MetadataImage image, Setting<T> setting) {
        var own = image.config(self);
        if (own.containsKey(setting.name())) {
            return setting.in(own);
        }
        var all = image.config(ConfigResource.allBrokers());
        return setting.in(all.containsKey(setting.name()) ? all : staticConfig);
    }

    /// Handles ListConfigResources. Version 0 lists only client metrics subscriptions.
    public static ListConfigResourcesResponse list(
            MetadataImage image, ListConfigResourcesRequest request, short version) {
        var listable = version == 0
                ? List.of(ConfigResource.Type.CLIENT_METRICS)
                : List.of(
                        ConfigResource.Type.GROUP,
                        ConfigResource.Type.CLIENT_METRICS,
                        ConfigResource.Type.BROKER_LOGGER,
                        ConfigResource.Type.BROKER,
                        ConfigResource.Type.TOPIC);
        var wanted =
                request.resourceTypes().stream().map(ConfigResource.Type::of).toList();
        var response = new ListConfigResourcesResponse();
        if (!listable.containsAll(wanted)) {
            return response.errorCode(ErrorCode.UNSUPPORTED_VERSION.code());
        }
        for (var type : wanted.isEmpty() ? listable : wanted.stream().distinct().toList()) {
            names(image, type)
                    .forEach(name -> response.configResources()
                            .add(new ListConfigResourcesResponse.ConfigResource()
                                    .resourceName(name)
                                    .resourceType(type.id())));
        }
        return response;
    }

    private static List<String> names(MetadataImage image, ConfigResource.Type type) {
        return switch (type) {
            case TOPIC -> image.topics().stream().map(TopicImage::name).toList();
            case BROKER, BROKER_LOGGER ->
                image.activeBrokers().stream()
                        .map(broker -> Integer.toString(broker.id()))
                        .toList();
            case GROUP, CLIENT_METRICS ->
                image.configs().keySet().stream()
                        .filter(resource -> resource.type() == type)
                        .map(ConfigResource::name)
                        .sorted()
                        .toList();
            case UNKNOWN -> List.of();
        };
    }

    // ---- what a resource has

    private sealed interface Entry {
        String name();

        DescribeConfigsResourceResult describe(DescribeConfigsRequest request);
    }

    /// An unknown broker config, which could hold a plugin's secret.
    private record Foreign(String name, List<Value> history) implements Entry {
        @Override
        public DescribeConfigsResourceResult describe(DescribeConfigsRequest request) {
            var result = new DescribeConfigsResourceResult()
                    .name(name)
                    .value(null)
                    .readOnly(true)
                    .isSensitive(true)
                    .configSource(history.getFirst().source().id())
                    .documentation(null);
            if (request.includeSynonyms()) {
                history.forEach(older -> result.synonyms()
                        .add(new DescribeConfigsSynonym()
                                .name(name)
                                .value(null)
                                .source(older.source().id())));
            }
            return result;
        }
    }

    /// A config entry for one of the [TenantKeys].
    private record OfTenants(String name, String value) implements Entry {
        @Override
        public DescribeConfigsResourceResult describe(DescribeConfigsRequest request) {
            return new DescribeConfigsResourceResult()
                    .name(name)
                    .value(value)
                    .configSource(ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG.id())
                    .documentation(null);
        }
    }

    /// A known config with its effective value and the values from all config sources.
    private record Known(Setting<?> setting, @Nullable String value, ConfigSource source, List<Value> history)
            implements Entry {
        @Override
        public String name() {
            return setting.name();
        }

        @Override
        public DescribeConfigsResourceResult describe(DescribeConfigsRequest request) {
            var result = new DescribeConfigsResourceResult()
                    .name(setting.name())
                    .value(setting.isSensitive() ? null : value)
                    .readOnly(setting.isReadOnly())
                    .isSensitive(setting.isSensitive())
                    .configSource(source.id())
                    .configType(setting.type().id());
            if (request.includeSynonyms()) {
                history.forEach(older -> result.synonyms().add(synonym(older)));
            }
            return result.documentation(request.includeDocumentation() ? setting.documentation() : null);
        }

        private DescribeConfigsSynonym synonym(Value older) {
            return new DescribeConfigsSynonym()
                    .name(older.name())
                    .value(setting.isSensitive() ? null : older.value())
                    .source(older.source().id());
        }
    }

    private List<Entry> entries(MetadataImage image, ConfigResource resource) {
        var effective = effective(image, resource);
        return switch (resource.type()) {
            case TOPIC ->
                Settings.ofTopics().all().stream()
                        .filter(setting ->
                                !setting.isInternal() || effective.own().containsKey(setting.name()))
                        .<Entry>map(setting -> topicEntry(setting, effective))
                        .toList();
            case GROUP ->
                Settings.ofGroups().all().stream()
                        .<Entry>map(setting -> groupEntry(setting, effective))
                        .toList();
            case CLIENT_METRICS ->
                Settings.ofClientMetrics().all().stream()
                        .<Entry>map(setting -> clientMetricsEntry(setting, image.config(resource)))
                        .toList();
            case BROKER -> resource.name().isEmpty() ? allBrokers(image) : broker(effective);
            case BROKER_LOGGER, UNKNOWN -> List.of();
        };
    }

    private EffectiveConfig effective(MetadataImage image, ConfigResource resource) {
        return new EffectiveConfig(
                image.config(resource), image.config(self), image.config(ConfigResource.allBrokers()), staticConfig);
    }

    private Entry topicEntry(Setting<?> setting, EffectiveConfig effective) {
        var history = new ArrayList<Value>();
        var own = effective.own().get(setting.name());
        if (own != null) {
            history.add(new Value(setting.name(), setting.canonical(own), ConfigSource.DYNAMIC_TOPIC_CONFIG));
        }
        if (!setting.synonyms().isEmpty()) {
            history.addAll(history(
                    effective, setting.synonyms(), setting.synonyms().getFirst().key()));
        }
        var value = effective.ofTopic(setting).value();
        return new Known(setting, value == null ? null : setting.canonical(value), source(history), history);
    }

    private Entry groupEntry(Setting<?> setting, EffectiveConfig effective) {
        var history = new ArrayList<Value>();
        var own = effective.own().get(setting.name());
        if (own != null) {
            history.add(new Value(setting.name(), setting.canonical(own), ConfigSource.DYNAMIC_GROUP_CONFIG));
        }
        var brokerName = setting.synonyms().isEmpty()
                ? setting.name()
                : setting.synonyms().getFirst().key();
        history.addAll(effective.settings(List.of(brokerName)));
        history.add(new Value(brokerName, setting.defaultText(), ConfigSource.DEFAULT_CONFIG));
        return new Known(setting, history.getFirst().value(), source(history), history);
    }

    /// Returns the values of a broker config and of its synonyms in other units, starting at the first value of
    /// `name` itself. Values that are set only under the synonyms are not reported for this config.
    private static List<Value> history(EffectiveConfig effective, List<Synonym> synonyms, String name) {
        var names = synonyms.isEmpty()
                ? List.of(name)
                : synonyms.stream().map(Synonym::key).toList();
        var history = new ArrayList<>(effective.settings(names));
        history.addAll(defaults(names));
        return history.stream().dropWhile(value -> !value.name().equals(name)).toList();
    }

    private static ConfigSource source(List<Value> history) {
        return history.isEmpty()
                ? ConfigSource.DEFAULT_CONFIG
                : history.getFirst().source();
    }

    /// Describes a client metrics config. An unset key is shown with its default value, but without synonyms.
    private static Entry clientMetricsEntry(Setting<?> setting, Map<String, String> own) {
        var set = own.get(setting.name());
        if (set == null) {
            return new Known(setting, setting.defaultText(), ConfigSource.DEFAULT_CONFIG, List.of());
        }
        var value = new Value(setting.name(), set, ConfigSource.CLIENT_METRICS_CONFIG);
        return new Known(setting, set, value.source(), List.of(value));
    }

    private static List<Entry> broker(EffectiveConfig effective) {
        var entries = new ArrayList<Entry>();
        for (var setting : Settings.ofBrokers().all()) {
            var history = history(effective, setting.synonyms(), setting.name());
            var value = history.isEmpty()
                    ? setting.defaultText()
                    : history.getFirst().value();
            entries.add(new Known(setting, value, source(history), history));
        }
        Stream.of(effective.broker(), effective.allBrokers(), effective.staticBroker())
                .flatMap(values -> values.keySet().stream())
                .distinct()
                .filter(name -> Settings.ofBrokers().find(name).isEmpty() && !TenantKeys.contains(name))
                .sorted()
                .forEach(name -> entries.add(outsideTheTable(name, effective.settings(List.of(name)))));
        return entries;
    }

    private static Entry outsideTheTable(String name, List<Value> history) {
        return Settings.ofOneListener(name)
                .<Entry>map(setting -> new Known(setting, history.getFirst().value(), source(history), history))
                .orElseGet(() -> new Foreign(name, history));
    }

    /// Returns the cluster-wide broker defaults, which consist of dynamic configs only.
    private static List<Entry> allBrokers(MetadataImage image) {
        var entries = new ArrayList<Entry>();
        image.config(ConfigResource.allBrokers()).forEach((name, text) -> {
            var value = new Value(name, text, ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
            var setting = Settings.ofBrokers().find(name);
            if (setting.isPresent()) {
                entries.add(new Known(setting.get(), text, value.source(), List.of(value)));
            } else {
                entries.add(TenantKeys.contains(name) ? new OfTenants(name, text) : new Foreign(name, List.of(value)));
            }
        });
        return entries;
    }

    /// Returns the default values of these broker configs. Dynamic-only configs are left out.
    private static List<Value> defaults(List<String> names) {
        var defaults = new ArrayList<Value>();
        for (var name : names) {
            Settings.ofBrokers()
                    .find(name)
                    .filter(setting -> setting.scope() != Scope.ONLY_WHILE_RUNNING)
                    .flatMap(Setting::defaultIfAny)
                    .ifPresent(value -> defaults.add(new Value(name, value, ConfigSource.DEFAULT_CONFIG)));
        }
        return defaults;
    }
}
