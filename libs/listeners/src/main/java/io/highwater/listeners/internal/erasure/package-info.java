/// The listeners' part of an erasure: dead letters, and the report on topics.
@NullMarked
package io.highwater.listeners.internal.erasure;

import org.jspecify.annotations.NullMarked;
