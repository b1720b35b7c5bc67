package io.highwater.broker.server.wiring;

import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.config.InvalidConfigurationException;
import io.highwater.broker.server.runtime.storage.DiskSpace;
import io.highwater.broker.server.store.DirectoryStore;
import io.highwater.broker.server.store.ObjectStore;
import io.highwater.broker.server.store.S3Bucket;
import io.highwater.broker.server.store.S3Credentials;
import io.highwater.broker.server.store.S3Store;
import io.highwater.broker.server.store.StoreException;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates the object store that the configuration specifies, without contacting it.
public record StoreSettings(BrokerConfig config, Map<String, String> environment) {
    /// Opens the object store; empty without tiered storage, and on a controller-only node.
    ///
    /// @throws InvalidConfigurationException if the settings specify no usable store
    public Optional<ObjectStore> open() {
        if (!config.get(Settings.TIERED_STORAGE) || !config.isBroker()) {
            return Optional.empty();
        }
        boolean isS3 = Stream.of(Settings.S3_BUCKET, Settings.S3_ENDPOINT, Settings.S3_PREFIX)
                .anyMatch(setting -> !config.get(setting).isEmpty());
        String directory = config.get(Settings.REMOTE_DIRECTORY);
        require(
                !isS3 || directory.isEmpty(),
                "set either highwater.remote.directory or highwater.remote.s3.*, not both");
        if (isS3) {
            return Optional.of(s3());
        }

        require(
                !directory.isEmpty() || config.isAlone(),
                "remote.log.storage.system.enable needs highwater.remote.s3.bucket, or a highwater.remote.directory"
                        + " that all nodes share");
        return Optional.of(new DirectoryStore(
                directory.isEmpty() ? config.logDirs().getFirst().resolve("remote") : Path.of(directory),
                this::keptFree));
    }

    /// Returns the bytes to keep free, since the store may share a disk with a log directory. They are capped, so
    /// that a large configured reserve does not block a small store on another disk.
    private long keptFree(long totalBytes) {
        long configured = DiskSpace.reserveBytes(config.get(Settings.DISK_RESERVE_BYTES), totalBytes);
        return Math.min(configured, DiskSpace.reserveBytes(DiskSpace.AUTOMATIC, totalBytes)) / 2;
    }

    private ObjectStore s3() {
        try {
            return new S3Store(bucket(), usesChain() ? chain() : keys());
        } catch (StoreException e) {
            throw new InvalidConfigurationException(List.of(String.valueOf(e.getMessage())));
        }
    }

    private boolean usesChain() {
        return config.get(Settings.S3_CREDENTIALS_CHAIN);
    }

    private S3Bucket bucket() {
        String region = value(Settings.S3_REGION, "AWS_REGION")
                .or(() -> variable("AWS_DEFAULT_REGION"))
                .orElse("us-east-1");
        require(region.matches("[a-zA-Z0-9-]+"), "highwater.remote.s3.region must be a name such as eu-west-1");
        String name = config.get(Settings.S3_BUCKET);
        require(
                name.matches("[a-z0-9][a-z0-9.-]*[a-z0-9]"),
                "highwater.remote.s3.bucket must be a bucket's name, without s3:// or a folder");
        String own = config.get(Settings.S3_ENDPOINT);
        boolean isPathStyle = switch (config.get(Settings.S3_ADDRESSING)) {
            case "path" -> true;
            case "host" -> false;
            default -> !own.isEmpty() || name.contains(".");
        };
        URI endpoint = endpoint(own.isEmpty() ? "https://s3." + region + ".amazonaws.com" : own);
        require(
                isPathStyle || !endpoint.getHost().matches("[\\d.]+|\\[.*"),
                "highwater.remote.s3.addressing=host needs an endpoint with a host name");
        // With static keys, an AWS_ENDPOINT_URL meant for another program must not redirect the tiered data.
        boolean isLeftToSdk = own.isEmpty() && usesChain();
        return new S3Bucket(
                isLeftToSdk ? Optional.empty() : Optional.of(endpoint),
                region,
                name,
                config.get(Settings.S3_PREFIX),
                isPathStyle);
    }

    /// Parses the endpoint. The error does not quote it, because URLs may contain credentials.
    private static URI endpoint(String url) {
        String problem =
                "highwater.remote.s3.endpoint must be like https://host or http://host:9000, without a path, a user or"
                        + " underscores";
        require(url.matches("https?://[^/@?#]+/?"), problem);
        try {
            URI endpoint = new URI(url).parseServerAuthority();
            require(endpoint.getPort() <= 65_535, problem);
            return endpoint;
        } catch (URISyntaxException _) {
            throw new InvalidConfigurationException(List.of(problem));
        }
    }

    private S3Credentials chain() {
        require(
                config.get(Settings.S3_ACCESS_KEY_ID).isEmpty()
                        && config.get(Settings.S3_SECRET_ACCESS_KEY).isEmpty(),
                "set either highwater.remote.s3.credentials.chain.enable or highwater.remote.s3.access.key.id and"
                        + " its secret, not both");
        return S3Credentials.defaultChain();
    }

    private S3Credentials keys() {
        String id = value(Settings.S3_ACCESS_KEY_ID, "AWS_ACCESS_KEY_ID").orElse("");
        String secret =
                value(Settings.S3_SECRET_ACCESS_KEY, "AWS_SECRET_ACCESS_KEY").orElse("");
        require(
                !id.isEmpty() && !secret.isEmpty(),
                "S3 needs highwater.remote.s3.access.key.id and highwater.remote.s3.secret.access.key, or"
                        + " AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or for a role"
                        + " highwater.remote.s3.credentials.chain.enable=true");
        // The environment's session token is valid only for the environment's access key.
        String token = variable("AWS_ACCESS_KEY_ID")
                .filter(id::equals)
                .flatMap(_ -> variable("AWS_SESSION_TOKEN"))
                .orElse("");
        require(
                (id + token).matches("\\p{Graph}+"),
                "the access key and the session token for S3 must be ASCII without spaces");
        return S3Credentials.fixed(id, secret, token);
    }

    private Optional<String> value(Setting<String> setting, String variable) {
        return Optional.of(config.get(setting)).filter(text -> !text.isEmpty()).or(() -> variable(variable));
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).map(String::strip).filter(text -> !text.isEmpty());
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new InvalidConfigurationException(List.of(problem));
        }
    }
}
