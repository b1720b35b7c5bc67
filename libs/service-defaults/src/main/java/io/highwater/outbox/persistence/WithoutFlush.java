package io.highwater.outbox.persistence;

import jakarta.persistence.QueryHint;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.hibernate.jpa.HibernateHints;
import org.springframework.data.jpa.repository.QueryHints;

/// On a query method of a repository: what the transaction has changed so far is not written first, so that the
/// changes of a batch are written together at its end. The query still returns entities as the transaction has
/// changed them. It does not find those that the transaction has added; a second one is then refused by its primary
/// key.
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@QueryHints(@QueryHint(name = HibernateHints.HINT_FLUSH_MODE, value = "COMMIT"))
public @interface WithoutFlush {}
