package io.highwater.testkit.internal.bridge;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.DriverManager;
import org.jspecify.annotations.Nullable;

/// Entry point to the class loader of the broker and the relay. The first call creates one loader for the JVM.
public final class Isolation {
    private static @Nullable Launcher launcher;

    private Isolation() {}

    /// @throws IllegalStateException if the kit's libraries cannot be unpacked
    public static synchronized Launcher launcher() {
        if (launcher == null) {
            // DriverManager loads drivers once, with the context class loader, which must be the project's.
            var _ = DriverManager.getDrivers();
            var loader = new IsolatingLoader(PackedLibraries.unpack());
            launcher = entering(loader, Launcher.class, loader.instantiate("BrokerLauncher"));
        }
        return launcher;
    }

    /// Proxies `target` to set the context class loader, which Kafka and Debezium use and their threads inherit.
    private static <T> T entering(ClassLoader loader, Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, values) -> {
            var thread = Thread.currentThread();
            var before = thread.getContextClassLoader();
            thread.setContextClassLoader(loader);
            try {
                return switch (method.invoke(target, values)) {
                    case RunningBroker broker -> entering(loader, RunningBroker.class, broker);
                    case RunningRelay relay -> entering(loader, RunningRelay.class, relay);
                    case Object value -> value;
                    case null -> null;
                };
            } catch (InvocationTargetException failed) {
                throw failed.getTargetException();
            } finally {
                thread.setContextClassLoader(before);
            }
        }));
    }
}
