package io.highwater.rest;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.context.ApplicationContext;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.servlet.support.RequestContextUtils;

/// Whether code runs in a service that asks for no tokens. In doubt it does not. Thread-safe.
final class Tokenless {
    private enum Started {
        NOTHING,
        ONLY_WITHOUT_TOKENS,
        SOME_WITH_TOKENS
    }

    /// A thread without a request cannot tell its service, and a JVM may hold several.
    private static final AtomicReference<Started> STARTED = new AtomicReference<>(Started.NOTHING);

    /// Looking for a missing property goes through all sources, which is too slow for each request.
    private static final Map<ApplicationContext, Boolean> BY_SERVICE = Collections.synchronizedMap(new WeakHashMap<>());

    private Tokenless() {}

    static void noteStart(boolean needsTokens) {
        if (needsTokens) {
            STARTED.set(Started.SOME_WITH_TOKENS);
        } else {
            STARTED.compareAndSet(Started.NOTHING, Started.ONLY_WITHOUT_TOKENS);
        }
    }

    static boolean isThisService() {
        if (!(RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes attributes)) {
            return STARTED.get() == Started.ONLY_WITHOUT_TOKENS;
        }
        var request = attributes.getRequest();
        var service = RequestContextUtils.findWebApplicationContext(request, request.getServletContext());
        return service != null
                && BY_SERVICE.computeIfAbsent(service, it -> !AccessDefaults.needsTokens(it.getEnvironment()));
    }
}
