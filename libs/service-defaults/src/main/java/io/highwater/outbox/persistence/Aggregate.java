package io.highwater.outbox.persistence;

import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.PostLoad;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Transient;
import org.springframework.data.domain.Persistable;

/// An entity whose id is given by the application. Tells Spring Data that a new one is to be inserted: without
/// this, it would look in the database first.
@MappedSuperclass
public abstract class Aggregate<ID> implements Persistable<ID> {
    @Transient
    private boolean stored;

    @Override
    public boolean isNew() {
        return !stored;
    }

    @PostLoad
    @PostPersist
    void markAsStored() {
        stored = true;
    }
}
