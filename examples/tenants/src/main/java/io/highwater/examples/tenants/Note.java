package io.highwater.examples.tenants;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.util.UUID;
import org.hibernate.annotations.TenantId;

/// One thing that has happened about a visit. Hibernate sets the clinic, and filters by it.
@Entity
@SuppressWarnings({"NullAway.Init", "UnusedVariable"}) // Hibernate sets and reads the fields.
class Note {
    @Id
    @GeneratedValue
    private UUID id;

    @TenantId
    private String clinic;

    private String visit;
    private String what;
    private String address;

    protected Note() {}

    Note(Visit visit, String what) {
        this.visit = visit.id();
        this.what = what;
        this.address = visit.address();
    }
}
