/// The transactions in which handlers run, and the handler timeout.
@NullMarked
package io.highwater.outbox.consume.internal.transaction;

import org.jspecify.annotations.NullMarked;
