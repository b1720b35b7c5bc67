/// Derives JSON Schemas from message classes, compares them, and keeps them in an AsyncAPI document.
@NullMarked
package io.highwater.testkit.internal.contracts;

import org.jspecify.annotations.NullMarked;
