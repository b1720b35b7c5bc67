package io.highwater.broker.server.store;

import java.net.URI;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/// Where objects lie in S3.
///
/// @param endpoint    scheme, host and port of the service; empty leaves it to the SDK
/// @param prefix      put before each key, as a folder; may be empty
/// @param isPathStyle whether the bucket is named in the path instead of the host
public record S3Bucket(Optional<URI> endpoint, String region, String name, String prefix, boolean isPathStyle) {
    public S3Bucket {
        prefix = Arrays.stream(prefix.split("/"))
                .filter(part -> !part.isEmpty())
                .map(part -> part + "/")
                .collect(Collectors.joining());
    }

    @Override
    public String toString() {
        String root = endpoint.map(url -> url.getScheme() + "://"
                        + (isPathStyle ? url.getAuthority() + "/" + name : name + "." + url.getAuthority()))
                .orElse("s3://" + name);
        return root + "/" + prefix;
    }
}
