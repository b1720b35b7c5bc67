package io.highwater.outbox.persistence;

import jakarta.persistence.QueryHint;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.hibernate.jpa.HibernateHints;
import org.springframework.data.jpa.repository.QueryHints;

/// Disables the automatic flush before a repository query, so that the changes of a batch are written together at its
/// end. The query still returns entities with their pending changes. It does not find entities that the transaction has
/// added; the primary key then rejects a duplicate.
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@QueryHints(@QueryHint(name = HibernateHints.HINT_FLUSH_MODE, value = "COMMIT"))
public @interface WithoutFlush {}
