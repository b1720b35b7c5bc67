/// Runs PostgreSQL as a local process, on Linux and macOS.
@NullMarked
package io.highwater.postgres;

import org.jspecify.annotations.NullMarked;
