/// Classes that PostgreSQL's driver loads by name.
@NullMarked
package io.highwater.outbox.autoconfigure.internal;

import org.jspecify.annotations.NullMarked;
