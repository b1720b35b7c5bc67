/// The processes that `./highwater up` supervises.
@NullMarked
package io.highwater.console.processes;

import org.jspecify.annotations.NullMarked;
