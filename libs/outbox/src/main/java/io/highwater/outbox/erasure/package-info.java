/// Erases what the libraries keep about a customer, or about anything else that has a key.
@NullMarked
package io.highwater.outbox.erasure;

import org.jspecify.annotations.NullMarked;
