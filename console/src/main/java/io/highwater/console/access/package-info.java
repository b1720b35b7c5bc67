/// Who may use the console: operators, from the console's own pages.
@NullMarked
package io.highwater.console.access;

import org.jspecify.annotations.NullMarked;
