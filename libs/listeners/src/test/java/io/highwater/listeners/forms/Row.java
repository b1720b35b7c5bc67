package io.highwater.listeners.forms;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/// The expectations for a [Form], in addition to its messages taking effect once.
@Retention(RetentionPolicy.RUNTIME)
@interface Row {
    /// A substring of the expected startup error.
    String refusal() default "";

    /// A substring of the expected warning.
    String warning() default "";

    /// Settings of the application.
    String[] properties() default {};
}
