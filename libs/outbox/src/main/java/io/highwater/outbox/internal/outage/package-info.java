/// Classifies failures, and logs each outage of a dependency once.
@NullMarked
package io.highwater.outbox.internal.outage;

import org.jspecify.annotations.NullMarked;
