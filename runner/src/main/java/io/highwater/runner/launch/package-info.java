/// Defines how each process is started: its command line, environment variables and health check.
@NullMarked
package io.highwater.runner.launch;

import org.jspecify.annotations.NullMarked;
