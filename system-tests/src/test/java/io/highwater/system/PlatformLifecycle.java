package io.highwater.system;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/// Stops the shared platform after the last test, rather than at JVM exit, for which Failsafe allows little time.
final class PlatformLifecycle implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        context.getRoot()
                .getStore(Namespace.create(PlatformLifecycle.class))
                .computeIfAbsent("platform", _ -> (AutoCloseable) Platform::closeShared, AutoCloseable.class);
    }
}
