/// The processes that `./highwater up` supervises.
@NullMarked
package io.highwater.console.parts;

import org.jspecify.annotations.NullMarked;
