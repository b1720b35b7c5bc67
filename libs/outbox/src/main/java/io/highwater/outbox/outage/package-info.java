/// Classifies failures, and logs each outage of a dependency once.
@NullMarked
package io.highwater.outbox.outage;

import org.jspecify.annotations.NullMarked;
