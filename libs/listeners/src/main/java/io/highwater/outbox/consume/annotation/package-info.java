/// Annotations that let a listener read the records of other producers.
@NullMarked
package io.highwater.outbox.consume.annotation;

import org.jspecify.annotations.NullMarked;
