/// Carries out an erasure, with one eraser for each place where the libraries keep a payload.
@NullMarked
package io.highwater.outbox.internal.erasure;

import org.jspecify.annotations.NullMarked;
