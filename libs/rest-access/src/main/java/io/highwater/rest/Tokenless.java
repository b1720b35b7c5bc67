package io.highwater.rest;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.context.ApplicationContext;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.servlet.support.RequestContextUtils;

/// Determines whether the calling code runs in a service without tokens. In doubt, tokens are required. Thread-safe.
final class Tokenless {
    private enum Started {
        NOTHING,
        ONLY_WITHOUT_TOKENS,
        SOME_WITH_TOKENS
    }

    /// The kinds of service started in this JVM, which may host several. Used by threads that have no request.
    private static final AtomicReference<Started> STARTED = new AtomicReference<>(Started.NOTHING);

    /// A cache, because looking up a missing property searches all property sources, too slow for each request.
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
