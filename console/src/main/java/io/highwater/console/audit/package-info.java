/// Who did what in the console, and why.
@NullMarked
package io.highwater.console.audit;

import org.jspecify.annotations.NullMarked;
