package io.highwater.outbox.persistence;

import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.PostLoad;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Transient;
import org.springframework.data.domain.Persistable;

/// Base class for an entity with an application-assigned id. It tracks whether the entity is new, so that Spring Data
/// inserts it without querying the database first.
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
