/// PostgreSQL as a process of this machine, on Linux and macOS.
@NullMarked
package io.highwater.postgres;

import org.jspecify.annotations.NullMarked;
