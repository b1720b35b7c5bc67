package io.highwater.saga.internal.store;

import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.saga.internal.store.ParkedInput.Address;
import io.highwater.saga.store.StoredSaga;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Finds which of many sagas have ended, with one query for each tenant.
///
/// Thread-safety: any thread.
public record EndedSagas(JdbcClient jdbc, Tables tables, Tenancy tenancy) {
    /// A tenant's saga that a caller waits for.
    public record Awaited(String tenant, Address address) {
        @Override
        public String toString() {
            return address.toString();
        }
    }

    /// The subquery for the keys keeps a generic plan from reading all sagas. The state is read only of a saga that
    /// needs an operator, which it may after its end.
    private static final String SELECT = SagaColumns.SELECT_SAGA + """
        WHERE saga_id = ANY (:ids || ARRAY(
            SELECT (SELECT saga_id FROM saga_instance WHERE type = wanted.type AND business_key = wanted.key
                    /*[AND tenant = :tenant]*/)
            FROM unnest(:types, :keys) AS wanted (type, key))) /*[AND tenant = :tenant]*/
        AND (status IN ('COMPLETED', 'REJECTED') OR (status = 'NEEDS_OPERATOR' AND state -> 'awaiting' IS NULL))\
        """;

    /// Leaves out the tenants whose database is down.
    public Map<Awaited, StoredSaga> among(Set<Awaited> awaited) {
        var ended = new HashMap<Awaited, StoredSaga>();
        awaited.stream()
                .collect(Collectors.groupingBy(
                        Awaited::tenant, Collectors.mapping(Awaited::address, Collectors.toSet())))
                .forEach((tenant, addresses) -> {
                    if (tenancy.isReachable(tenant)) {
                        tenancy.current()
                                .call(tenant, () -> find(addresses))
                                .forEach((address, saga) -> ended.put(new Awaited(tenant, address), saga));
                    }
                });
        return ended;
    }

    private Map<Address, StoredSaga> find(Set<Address> addresses) {
        var byKey =
                addresses.stream().filter(address -> address.sagaId() == null).toList();
        var ended = new HashMap<Address, StoredSaga>();
        tables.sql(jdbc, SELECT)
                .param(
                        "ids",
                        addresses.stream()
                                .map(Address::sagaId)
                                .filter(Objects::nonNull)
                                .toArray(UUID[]::new))
                .param("types", byKey.stream().map(Address::type).toArray(String[]::new))
                .param("keys", byKey.stream().map(Address::businessKey).toArray(String[]::new))
                .query(row -> {
                    var saga = SagaColumns.saga(row, false);
                    ended.put(Address.of(saga.id()), saga);
                    // The column differs from the saga's key once a later saga has taken that.
                    ended.put(Address.of(saga.type(), row.getString("business_key")), saga);
                });
        return ended;
    }
}
