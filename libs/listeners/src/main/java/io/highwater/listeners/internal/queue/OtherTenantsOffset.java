package io.highwater.listeners.internal.queue;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/// How far a partition is finished for the tenants whose database is up. It is committed as an offset's metadata, so
/// that their sagas' deadlines, on any instance, need not wait for the others' records.
public record OtherTenantsOffset(long offset, Set<String> waitingTenants) {
    /// A quarter of Kafka's default `offset.metadata.max.bytes`, beyond which a commit fails.
    private static final int MAX_CHARS = 1_024;

    private static final Pattern METADATA = Pattern.compile("(\\d{1,18}) but for\t(.+)", Pattern.DOTALL);

    /// Returns an empty string if there are too many tenants to name.
    String toMetadata() {
        var metadata = offset + " but for\t" + String.join("\t", new TreeSet<>(waitingTenants));
        return metadata.length() <= MAX_CHARS ? metadata : "";
    }

    /// Returns the offset up to which the records of all these tenants are finished.
    public static long finishedFor(Collection<String> tenants, OffsetAndMetadata committed) {
        var metadata = METADATA.matcher(committed.metadata());
        return metadata.matches()
                        && Collections.disjoint(List.of(metadata.group(2).split("\t", -1)), tenants)
                ? Long.parseLong(metadata.group(1))
                : committed.offset();
    }
}
