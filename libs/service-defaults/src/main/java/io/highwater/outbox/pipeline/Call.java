package io.highwater.outbox.pipeline;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.Calendar;
import org.jspecify.annotations.Nullable;

/// A call of a JDBC method, which can be made later and on another object.
final class Call {
    private static final Object[] NO_ARGUMENTS = {};

    private final Method method;
    private final @Nullable Object[] arguments;

    private Call(Method method, @Nullable Object[] arguments) {
        this.method = method;
        this.arguments = arguments;
    }

    /// Answers the calls of a proxy.
    @FunctionalInterface
    interface Handler {
        @Nullable
        Object answer(Call call) throws SQLException;
    }

    /// A proxy that is equal only to itself.
    static <T> T proxy(Class<T> type, Handler handler) {
        return type.cast(Proxy.newProxyInstance(
                Call.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "equals" -> arguments[0] != null && isSame(proxy, arguments[0]);
                    case "hashCode" -> System.identityHashCode(proxy);
                    default -> handler.answer(new Call(method, arguments == null ? NO_ARGUMENTS : arguments));
                }));
    }

    @SuppressWarnings("ReferenceEquality") // This is its equals.
    private static boolean isSame(Object proxy, Object other) {
        return proxy == other;
    }

    Method method() {
        return method;
    }

    String name() {
        return method.getName();
    }

    int argumentCount() {
        return arguments.length;
    }

    @Nullable
    Object argument(int index) {
        return arguments[index];
    }

    /// The same call with another first argument.
    Call withFirst(Object argument) {
        var changed = arguments.clone();
        changed[0] = argument;
        return new Call(method, changed);
    }

    /// The same call with its own copies of times and arrays of strings, which the caller may change afterwards.
    Call copy() {
        var copies = arguments.clone();
        for (var i = 0; i < copies.length; i++) {
            copies[i] = switch (copies[i]) {
                case Timestamp time -> Timestamp.from(time.toInstant());
                case Calendar calendar -> calendar.clone();
                case String[] strings -> strings.clone();
                case null, default -> copies[i];
            };
        }
        return new Call(method, copies);
    }

    @Nullable
    Object on(Object target) throws SQLException {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            switch (e.getCause()) {
                case SQLException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case Error error -> throw error;
                case null, default -> throw new IllegalStateException(e);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the methods of JDBC are public", e);
        }
    }
}
