package io.highwater.broker.server.store;

import java.net.URI;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/// The location of the objects in S3.
///
/// @param endpoint the scheme, host and port of the service; empty for the SDK's default
/// @param prefix the folder that is prepended to each key; may be empty
/// @param isPathStyle whether the bucket name is part of the path instead of the host name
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
