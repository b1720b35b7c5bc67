package io.highwater.broker.server.gauges;

import io.highwater.broker.core.controller.MetadataTable;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.image.TenantLimit;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.limit.Limits;
import io.highwater.broker.server.metrics.Family;
import io.highwater.broker.server.metrics.QuotaMetrics;
import io.highwater.broker.server.metrics.Sample;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.partition.TenantStorage;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Gauges for each tenant's usage and limits.
public record TenantGauges(Node node, QuotaMetrics traffic, TenantStorage storage) {
    private static final double MS_PER_SECOND = 1e3;
    private static final String PARTITIONS = "partitions";
    private static final String STORED_BYTES = "stored_bytes";

    /// The node limits of which each tenant gets a share.
    private static final List<Limit> SHARED = List.of(
            Limit.CONNECTIONS,
            Limit.FETCH_SESSIONS,
            Limit.FIRST_BATCHES,
            Limit.QUOTA_METERS,
            Limit.GROUPS,
            Limit.SHARE_SESSIONS,
            Limit.SHARE_LOCKS,
            Limit.SHARE_STATES,
            Limit.TRANSACTIONAL_IDS,
            Limit.OPEN_TRANSACTIONS,
            Limit.USERS,
            Limit.CONFIGS);

    /// Returns the tenants' metrics; empty if there are no active tenants.
    public List<Family> read() {
        MetadataImage image = node.metadata().image();
        List<Tenant> tenants = image.tenants().active();
        if (tenants.isEmpty()) {
            return List.of();
        }
        return List.of(
                counter(
                        "highwater_tenant_bytes_in_total",
                        "Bytes of a tenant's produce requests.",
                        tenants,
                        own -> own.bytesIn().doubleValue()),
                counter(
                        "highwater_tenant_bytes_out_total",
                        "Bytes of records that a tenant has fetched.",
                        tenants,
                        own -> own.bytesOut().doubleValue()),
                counter(
                        "highwater_tenant_throttle_seconds_total",
                        "Time that a tenant's clients were told to wait.",
                        tenants,
                        own -> own.throttleMs().sum() / MS_PER_SECOND),
                Family.gauge(
                        "highwater_tenant_limit_capacity",
                        "The most that a tenant may use of a limit.",
                        tenants.stream().flatMap(this::capacities).toList()),
                Family.gauge(
                        "highwater_tenant_limit_used",
                        "How much of a limit a tenant uses.",
                        tenants.stream().flatMap(tenant -> uses(image, tenant)).toList()),
                new Family(
                        "highwater_tenant_limit_refusals_total",
                        "counter",
                        "How often a limit has refused a tenant.",
                        tenants.stream().flatMap(this::refusals).toList()));
    }

    private Stream<Sample> refusals(Tenant tenant) {
        return Stream.concat(
                Stream.of(sample(tenant, STORED_BYTES, storage.refusals(tenant))),
                shares(tenant, limit -> node.limits().refusals(limit, tenant)));
    }

    private Family counter(
            String name, String help, List<Tenant> tenants, ToDoubleFunction<QuotaMetrics.TenantTraffic> value) {
        return new Family(
                name,
                "counter",
                help,
                tenants.stream()
                        .map(tenant -> new Sample(
                                Sample.label("tenant", tenant.name()),
                                value.applyAsDouble(traffic.ofTenant(tenant.name()))))
                        .toList());
    }

    private Stream<Sample> capacities(Tenant tenant) {
        Stream<Sample> own = Stream.of(
                        tenant.limit(TenantLimit.PARTITIONS).map(max -> sample(tenant, PARTITIONS, max)),
                        tenant.limit(TenantLimit.STORED_BYTES).map(max -> sample(tenant, STORED_BYTES, max)),
                        tenant.limit(TenantLimit.PRODUCER_BYTE_RATE)
                                .map(max -> sample(tenant, "producer_byte_rate", max)),
                        tenant.limit(TenantLimit.CONSUMER_BYTE_RATE)
                                .map(max -> sample(tenant, "consumer_byte_rate", max)))
                .flatMap(Optional::stream);
        Limits limits = node.limits();
        return Stream.concat(
                own, shares(tenant, limit -> limits.usage(limit).shareOf(tenant.owner(), limits.capacity(limit))));
    }

    private Stream<Sample> uses(MetadataImage image, Tenant tenant) {
        long partitions = image.withTopicsOf(tenant.namespace()).partitionCount();
        Stream<Sample> own =
                Stream.of(sample(tenant, PARTITIONS, partitions), sample(tenant, STORED_BYTES, storage.bytes(tenant)));
        return Stream.concat(own, shares(tenant, limit -> switch (limit) {
            case USERS -> MetadataTable.USERS.bytes(image, tenant);
            case CONFIGS -> MetadataTable.CONFIGS.bytes(image, tenant);
            default -> node.limits().used(limit, tenant);
        }));
    }

    private static Stream<Sample> shares(Tenant tenant, ToLongFunction<Limit> value) {
        return SHARED.stream().map(limit -> sample(tenant, limit.label(), value.applyAsLong(limit)));
    }

    private static Sample sample(Tenant tenant, String limit, long value) {
        return new Sample(Sample.label("tenant", tenant.name()) + "," + Sample.label("limit", limit), (double) value);
    }
}
