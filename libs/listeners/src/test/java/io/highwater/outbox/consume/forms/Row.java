package io.highwater.outbox.consume.forms;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/// What is expected of a [Form], beyond that its messages take effect once.
@Retention(RetentionPolicy.RUNTIME)
@interface Row {
    /// A part of the sentence that stops the start.
    String refusal() default "";

    /// A part of a warning.
    String warning() default "";

    /// Settings of the application.
    String[] properties() default {};

    /// Whether the default tier runs it.
    boolean isQuick() default false;
}
