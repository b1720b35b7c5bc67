package io.highwater.examples.tenants;

import java.util.UUID;
import org.springframework.data.repository.Repository;
import org.springframework.transaction.annotation.Transactional;

/// The current clinic's notes.
interface Notes extends Repository<Note, UUID> {
    Note save(Note note);

    boolean existsByVisit(String visit);

    void deleteByWhat(String what);

    @Transactional
    void deleteByVisit(String visit);
}
