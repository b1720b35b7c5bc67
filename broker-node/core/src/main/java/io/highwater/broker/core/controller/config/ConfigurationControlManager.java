package io.highwater.broker.core.controller.config;

import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.TenantKeys;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.AlterConfigsRequest;
import io.highwater.broker.protocol.message.AlterConfigsResponse;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Alters configs, either key by key (IncrementalAlterConfigs) or by replacing all (AlterConfigs).
public final class ConfigurationControlManager {
    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final byte APPEND = 2;
    private static final byte SUBTRACT = 3;

    private final Set<Integer> controllers;
    private final Map<String, String> node;
    private final TenantControlManager tenants;

    /// @param controllers ids of the voters of the quorum
    /// @param random      source of the prefixes of tenants
    public ConfigurationControlManager(Set<Integer> controllers, ControllerSettings settings, RandomGenerator random) {
        this.node = settings.staticBrokerConfig();
        this.tenants = new TenantControlManager(settings, random);
        this.controllers = controllers;
    }

    /// The new config values of a resource, or the error that rejects them.
    private record Change(Map<String, @Nullable String> values, Optional<ApiError> refusal) {
        static Change refused(ErrorCode error, String message) {
            return new Change(Map.of(), Optional.of(new ApiError(error, message)));
        }
    }

    // ---- IncrementalAlterConfigs

    public ControllerResult<IncrementalAlterConfigsResponse> alter(
            MetadataImage image, IncrementalAlterConfigsRequest request) {
        var records = new ArrayList<MetadataRecord>();
        var response = new IncrementalAlterConfigsResponse();
        var resources = request.resources().stream()
                .collect(Collectors.groupingBy(
                        wanted -> resource(wanted.resourceType(), wanted.resourceName()), Collectors.counting()));
        var entries = request.resources().stream()
                .mapToInt(wanted -> wanted.configs().size())
                .sum();
        for (var wanted : request.resources()) {
            var resource = resource(wanted.resourceType(), wanted.resourceName());
            var change =
                    refuse(resources, resource, entries).orElseGet(() -> change(image, resource, wanted.configs()));
            var refusal = decide(image, resource, change, records);
            response.responses()
                    .add(new IncrementalAlterConfigsResponse.AlterConfigsResourceResponse()
                            .resourceType(wanted.resourceType())
                            .resourceName(wanted.resourceName())
                            .errorCode(code(refusal))
                            .errorMessage(refusal.map(ApiError::message).orElse(null)));
        }
        return new ControllerResult<>(request.validateOnly() ? List.of() : records, response);
    }

    private static Change change(MetadataImage image, ConfigResource resource, List<AlterableConfig> operations) {
        var current = image.config(resource);
        var values = new HashMap<String, @Nullable String>();
        for (var operation : operations) {
            var name = operation.name();
            if (values.containsKey(name)) {
                return repetition(name);
            }
            var value = operation.value();
            if (value == null && operation.configOperation() != DELETE) {
                return Change.refused(
                        ErrorCode.INVALID_REQUEST,
                        "%s has no value. Use DELETE to go back to the default.".formatted(name));
            }
            var setting = ConfigurationValidator.table(resource.type()).flatMap(table -> table.find(name));
            switch (operation.configOperation()) {
                case SET -> values.put(name, value);
                case DELETE -> values.put(name, null);
                case APPEND, SUBTRACT -> {
                    if (setting.isEmpty() || setting.get().type() != Type.LIST || value == null) {
                        return Change.refused(
                                notAList(resource),
                                "%s is not a list; elements can be added to and taken from lists only."
                                        .formatted(name));
                    }
                    var before = elements(setting.get(), current.get(name));
                    values.put(name, combine(before, Setting.elements(value), operation.configOperation()));
                }
                default -> {
                    return Change.refused(
                            ErrorCode.INVALID_REQUEST,
                            "Unknown operation %s on %s; 0 sets, 1 deletes, 2 appends, 3 subtracts."
                                    .formatted(operation.configOperation(), name));
                }
            }
        }
        return new Change(values, Optional.empty());
    }

    private static ErrorCode notAList(ConfigResource resource) {
        return resource.type() == ConfigResource.Type.BROKER ? ErrorCode.INVALID_REQUEST : ErrorCode.INVALID_CONFIG;
    }

    private static List<String> elements(Setting<?> setting, @Nullable String current) {
        return Setting.elements(current == null ? setting.defaultIfAny().orElse("") : current);
    }

    private static String combine(List<String> before, List<String> operand, byte operation) {
        var elements = new ArrayList<>(before);
        if (operation == SUBTRACT) {
            elements.removeAll(Set.copyOf(operand));
        } else {
            operand.stream().filter(new HashSet<>(before)::add).forEach(elements::add);
        }
        return String.join(",", elements);
    }

    // ---- AlterConfigs

    public ControllerResult<AlterConfigsResponse> replace(MetadataImage image, AlterConfigsRequest request) {
        var records = new ArrayList<MetadataRecord>();
        var response = new AlterConfigsResponse();
        var resources = request.resources().stream()
                .collect(Collectors.groupingBy(
                        wanted -> resource(wanted.resourceType(), wanted.resourceName()), Collectors.counting()));
        var entries = request.resources().stream()
                .mapToInt(wanted -> wanted.configs().size())
                .sum();
        for (var wanted : request.resources()) {
            var resource = resource(wanted.resourceType(), wanted.resourceName());
            var change = refuse(resources, resource, entries).orElseGet(() -> change(image, resource, wanted));
            var refusal = decide(image, resource, change, records);
            response.responses()
                    .add(new AlterConfigsResponse.AlterConfigsResourceResponse()
                            .resourceType(wanted.resourceType())
                            .resourceName(wanted.resourceName())
                            .errorCode(code(refusal))
                            .errorMessage(refusal.map(ApiError::message).orElse(null)));
        }
        return new ControllerResult<>(request.validateOnly() ? List.of() : records, response);
    }

    private static Change change(
            MetadataImage image, ConfigResource resource, AlterConfigsRequest.AlterConfigsResource wanted) {
        var values = new HashMap<String, @Nullable String>();
        for (var config : wanted.configs()) {
            if (config.value() == null) {
                return Change.refused(
                        ErrorCode.INVALID_REQUEST,
                        "%s has no value. Leave the key out to go back to the default.".formatted(config.name()));
            }
            if (values.put(config.name(), config.value()) != null) {
                return repetition(config.name());
            }
        }
        // A client that replaces the cluster-wide broker defaults does not intend to remove the tenants.
        image.config(resource).keySet().stream()
                .filter(name -> !TenantKeys.contains(name))
                .forEach(name -> values.putIfAbsent(name, null));
        return new Change(values, Optional.empty());
    }

    // ---- shared by both requests

    private static ConfigResource resource(byte type, String name) {
        return new ConfigResource(ConfigResource.Type.of(type), name);
    }

    /// Validates the request as a whole. If a resource is listed twice, both entries are rejected as ambiguous.
    private static Optional<Change> refuse(Map<ConfigResource, Long> mentions, ConfigResource resource, int entries) {
        if (entries > MetadataRecord.MAX_PER_BATCH) {
            return Optional.of(Change.refused(
                    ErrorCode.POLICY_VIOLATION,
                    "The request changes %s settings; at most %s are allowed at a time. Nothing was changed."
                            .formatted(entries, MetadataRecord.MAX_PER_BATCH)));
        }
        return mentions.getOrDefault(resource, 0L) > 1
                ? Optional.of(Change.refused(
                        ErrorCode.INVALID_REQUEST,
                        "The request names %s '%s' more than once. Name it once."
                                .formatted(resource.type(), resource.name())))
                : Optional.empty();
    }

    private static Change repetition(String name) {
        return Change.refused(
                ErrorCode.INVALID_REQUEST, "%s is changed more than once in one request.".formatted(name));
    }

    private Optional<ApiError> decide(
            MetadataImage image, ConfigResource resource, Change change, List<MetadataRecord> records) {
        var refusal = ConfigurationValidator.checkResource(image, controllers, resource)
                .or(change::refusal)
                .or(() -> ConfigurationValidator.checkAgreed(resource, change.values()))
                .or(() -> ConfigurationValidator.checkCordoned(image, resource, change.values()))
                .or(() -> ConfigurationValidator.checkValues(
                        resource.type(), image.config(resource), change.values(), node))
                .or(() -> TieringValidator.check(image, resource, change.values(), node))
                .or(() -> tenants.check(image, resource, change.values()));
        if (refusal.isEmpty()) {
            records.addAll(ConfigurationValidator.records(image, resource, change.values()));
            records.addAll(tenants.consequences(image, resource, change.values()));
        }
        return refusal;
    }

    private static short code(Optional<ApiError> refusal) {
        return refusal.map(ApiError::error).orElse(ErrorCode.NONE).code();
    }
}
