/// Access control: only operators may use the console, and only from its own pages.
@NullMarked
package io.highwater.console.access;

import org.jspecify.annotations.NullMarked;
