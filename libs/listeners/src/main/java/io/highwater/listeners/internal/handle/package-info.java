/// The fourth stage: one transaction for the inbox row, the handler and its outbox appends.
@NullMarked
package io.highwater.listeners.internal.handle;

import org.jspecify.annotations.NullMarked;
