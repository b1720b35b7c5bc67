package io.highwater.outbox.tenant;

import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An application's tenants. If it is declared as a bean, each message, saga and schedule belongs to the tenant that
/// was current when it was made, and all that follows from it runs as that tenant. Tenants may share tables, or have
/// schemas or databases of their own: the libraries see that from the connections of the data source.
///
/// A tenant's id has 1 to 128 characters, none of which is a control character.
///
/// Thread-safety: must allow any thread.
public interface Tenants {
    /// The record header with the tenant's id.
    String HEADER = "ce_tenantid";

    /// Returns this thread's tenant, or null if it has none.
    @Nullable
    String current();

    /// Runs `work` on this thread as the tenant, and then restores the thread's earlier tenant. The libraries call it
    /// before they take a connection. Exceptions must pass through unchanged.
    void runAs(String tenant, Runnable work);

    /// Returns the ids of all tenants. It is called without a tenant, every two seconds and for an unknown id. List a
    /// new tenant once its database has your own tables.
    Collection<String> all();

    /// Returns the tenant of a record that lacks the [#HEADER], such as one from another system, or null if it has
    /// none. It must be quick, and must give the same answer each time.
    ///
    /// @param headers the last value of each header, as UTF-8
    default @Nullable String resolve(String topic, Map<String, String> headers) {
        return null;
    }
}
