package io.highwater.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/// Provides an [EmbeddedBroker] to a test class, as a parameter of constructors and methods. The broker is
/// [reset][EmbeddedBroker#reset] before each test, so the tests that share it must not run in parallel.
///
/// Without Spring, the broker is closed after the class's tests. In a Spring test it is a bean that is closed with the
/// context, and `spring.kafka.bootstrap-servers` points to it.
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(HighwaterExtension.class)
public @interface HighwaterTest {
    /// The topics to create when the broker starts.
    String[] topics() default {};

    /// The number of partitions of [#topics].
    int partitions() default 1;

    /// Broker settings, each as `name=value`.
    String[] settings() default {};

    /// Whether the outbox relay runs against the application's `DataSource`; only in a Spring test. The properties
    /// `highwater.relay.user` and `highwater.relay.password` give the relay its own credentials.
    boolean relay() default false;
}
