package io.highwater.examples.tenants;

import io.highwater.outbox.tenant.Tenants;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/// The tenants. A web filter would call [#runAs] with the clinic of the request's login.
@Component
class Clinics implements Tenants {
    private static final ThreadLocal<@Nullable String> CURRENT = new ThreadLocal<>();

    private final Set<String> all;

    Clinics(@Value("${clinics}") Set<String> all) {
        this.all = new CopyOnWriteArraySet<>(all);
    }

    void open(String clinic) {
        all.add(clinic);
    }

    @Override
    public @Nullable String current() {
        return CURRENT.get();
    }

    @Override
    public void runAs(String clinic, Runnable work) {
        var before = CURRENT.get();
        CURRENT.set(clinic);
        try {
            work.run();
        } finally {
            CURRENT.set(before);
        }
    }

    @Override
    public Collection<String> all() {
        return all;
    }
}
