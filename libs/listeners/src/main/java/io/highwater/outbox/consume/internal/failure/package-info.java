/// Classifies failures, and reacts by waiting, retrying or publishing a dead letter.
@NullMarked
package io.highwater.outbox.consume.internal.failure;

import org.jspecify.annotations.NullMarked;
