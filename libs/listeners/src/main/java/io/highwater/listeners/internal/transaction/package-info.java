/// The transactions in which handlers run, and the handler timeout.
@NullMarked
package io.highwater.listeners.internal.transaction;

import org.jspecify.annotations.NullMarked;
