package io.highwater.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Gatherers;

/// The requests that erase keys in all services of a platform: each service gets each portion, in this order.
///
/// @param services those with sagas of the keys come last, so that a repetition after a failure still learns their ids
/// @param portions the given keys and the ids of their sagas, which together can exceed a service's limit
public record ErasurePlan(List<String> services, List<List<String>> portions) {
    private static final int KEYS_PER_REQUEST = 1_000;

    /// @param checked each service's answer to a dry run: the given keys, and the ids of their sagas there
    public static ErasurePlan of(Collection<String> keys, SequencedMap<String, List<String>> checked) {
        var all = new TreeSet<String>();
        var services = new ArrayList<String>();
        checked.forEach((service, found) -> {
            all.addAll(found);
            services.add(found.size() > Set.copyOf(keys).size() ? services.size() : 0, service);
        });
        return new ErasurePlan(
                List.copyOf(services),
                all.stream().gather(Gatherers.windowFixed(KEYS_PER_REQUEST)).toList());
    }
}
