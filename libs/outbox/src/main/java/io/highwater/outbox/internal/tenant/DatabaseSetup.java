package io.highwater.outbox.internal.tenant;

/// A step that prepares or checks a database. If it is declared as a bean, it runs once for each database of an
/// application with tenants, as one of them, before they are served. If it throws, all steps run again later.
@FunctionalInterface
public interface DatabaseSetup {
    void run();
}
