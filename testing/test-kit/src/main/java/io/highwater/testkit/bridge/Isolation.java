package io.highwater.testkit.bridge;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.DriverManager;
import org.jspecify.annotations.Nullable;

/// The way into the class loader in which broker and relay run. There is one for the JVM, made by the first call.
public final class Isolation {
    private static @Nullable Launcher launcher;

    private Isolation() {}

    /// @throws IllegalStateException if the kit's libraries cannot be unpacked
    public static synchronized Launcher launcher() {
        if (launcher == null) {
            // The first call looks for drivers with the thread's class loader. It must find the project's, not ours.
            var _ = DriverManager.getDrivers();
            var loader = new IsolatingLoader(PackedLibraries.unpack());
            launcher = entering(loader, Launcher.class, loader.instantiate("BrokerLauncher"));
        }
        return launcher;
    }

    /// Kafka and Debezium load classes by name with the thread's class loader, and their threads inherit it.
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
