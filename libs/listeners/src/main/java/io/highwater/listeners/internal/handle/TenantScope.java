package io.highwater.listeners.internal.handle;

import io.highwater.listeners.internal.retry.Causes;
import io.highwater.listeners.internal.retry.RecordFailure;
import io.highwater.listeners.internal.retry.RecordFailure.Kind;
import io.highwater.listeners.internal.retry.ServerUnavailableException;
import io.highwater.outbox.LogText;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.internal.message.EnvelopeReader;
import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.tenant.UnknownTenantException;
import io.highwater.outbox.tenant.Tenants;
import java.util.HashMap;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the work on a record as the record's tenant.
///
/// Thread-safety: any thread.
public record TenantScope(Tenancy tenancy) {
    private static final Logger LOG = LoggerFactory.getLogger(TenantScope.class);

    /// Returns an empty string if the record has no tenant, and in an application without tenants.
    public String tenantOf(ConsumerRecord<?, ?> record) {
        if (!tenancy.hasTenants()) {
            return "";
        }
        return EnvelopeReader.header(record, Tenants.HEADER).orElseGet(() -> resolve(record));
    }

    private String resolve(ConsumerRecord<?, ?> record) {
        var headers = new HashMap<String, String>();
        for (var header : record.headers()) {
            EnvelopeReader.header(record, header.key()).ifPresent(value -> headers.put(header.key(), value));
        }
        try {
            return tenancy.current().resolve(record.topic(), headers);
        } catch (RuntimeException e) { // On the consumer's thread, it would cost the whole poll.
            LOG.warn("Tenants.resolve has failed for {}: {}", RecordFailure.position(record), LogText.of(e));
            return "";
        }
    }

    /// Runs a turn of a typed listener.
    ///
    /// @throws RecordFailure also if the tenant is missing or unknown, or its database is down
    public boolean handle(ConsumerRecord<?, ?> first, BooleanSupplier turn) {
        if (!tenancy.hasTenants()) {
            return turn.getAsBoolean();
        }
        var tenant = tenantOf(first);
        try {
            if (tenant.isEmpty()) {
                throw new UndecodableMessageException(
                        "the record has no tenant: send it with the header %s, or implement Tenants.resolve"
                                .formatted(Tenants.HEADER));
            }
            tenancy.requireReachable(tenant);
            return tenancy.current().call(tenant, turn::getAsBoolean);
        } catch (RecordFailure e) {
            throw e.kind() == Kind.OWN_OUTAGE ? outageOf(tenant, Causes.causeOf(e)) : e;
        } catch (RuntimeException e) {
            throw Failure.of(e) == Failure.INFRASTRUCTURE ? outageOf(tenant, e) : new RecordFailure(Kind.DEFECT, e);
        }
    }

    private static RecordFailure outageOf(String tenant, Throwable cause) {
        return new RecordFailure(
                Kind.TENANT_OUTAGE,
                new ServerUnavailableException("the tenant %s waits".formatted(LogText.of(tenant)), cause));
    }

    /// Runs a query about a record as its tenant. Returns empty if it has none, or an unknown one.
    ///
    /// @throws org.springframework.dao.TransientDataAccessResourceException if the tenant's database is down
    public <T> Optional<T> query(String tenant, Supplier<T> query) {
        try {
            tenancy.requireReachable(tenant);
        } catch (UnknownTenantException _) {
            return Optional.empty();
        }
        return Optional.of(tenancy.current().call(tenant, query));
    }
}
