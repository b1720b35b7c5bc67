package io.highwater.broker.server.api.topic;

import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Validates new settings that refer to local files, which the controller cannot see: log directories and key stores.
///
/// @param stores returns why the listeners could not use the given dynamic settings, if so; blocking
public record LocalFiles(
        int nodeId,
        List<Path> logDirs,
        MetadataCache metadata,
        Background background,
        Function<Map<String, String>, Optional<String>> stores) {
    private static final byte DELETE = 1;

    /// Completes on `home` with an error response for the whole request, or empty if the checks pass.
    CompletionStage<Optional<IncrementalAlterConfigsResponse>> check(
            Shard home, IncrementalAlterConfigsRequest request) {
        List<AlterableConfig> changes = request.resources().stream()
                .filter(resource -> resource.resourceType() == ConfigResource.Type.BROKER.id()
                        && resource.resourceName().equals(Integer.toString(nodeId)))
                .flatMap(resource -> resource.configs().stream())
                .toList();
        return changes.isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : background.submit(
                        home,
                        () -> missingDirectories(changes)
                                .or(() -> unusableStores(changes))
                                .map(problem -> refuse(request, problem)));
    }

    private static Optional<String> value(AlterableConfig change) {
        return Optional.ofNullable(change.value()).filter(_ -> change.configOperation() != DELETE);
    }

    private Optional<String> missingDirectories(List<AlterableConfig> changes) {
        List<String> missing = changes.stream()
                .filter(change -> change.name().equals(Settings.CORDONED_LOG_DIRS.name()))
                .flatMap(change -> Setting.nonEmptyElements(value(change).orElse("")).stream())
                .filter(name -> !name.equals("*") && !isHere(name))
                .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "All entries in cordoned.log.dirs must be present in log.dirs or log.dir. Missing entries : "
                                + String.join(", ", missing));
    }

    private boolean isHere(String name) {
        try {
            Path wanted = Path.of(name).toAbsolutePath().normalize();
            return logDirs.stream()
                    .anyMatch(path -> path.toAbsolutePath().normalize().equals(wanted));
        } catch (InvalidPathException _) {
            return false;
        }
    }

    private Optional<String> unusableStores(List<AlterableConfig> changes) {
        if (changes.stream()
                .allMatch(change -> Settings.ofOneListener(change.name()).isEmpty())) {
            return Optional.empty();
        }
        var dynamic = new HashMap<>(metadata.image().config(ConfigResource.broker(nodeId)));
        changes.forEach(
                change -> dynamic.compute(change.name(), (_, _) -> value(change).orElse(null)));
        return stores.apply(dynamic);
    }

    private static IncrementalAlterConfigsResponse refuse(IncrementalAlterConfigsRequest request, String problem) {
        var response = new IncrementalAlterConfigsResponse();
        request.resources()
                .forEach(resource -> response.responses()
                        .add(new AlterConfigsResourceResponse()
                                .resourceType(resource.resourceType())
                                .resourceName(resource.resourceName())
                                .errorCode(ErrorCode.INVALID_REQUEST.code())
                                .errorMessage("%.1000s".formatted(problem))));
        return response;
    }
}
