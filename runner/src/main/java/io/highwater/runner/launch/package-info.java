/// How each process is started: its command line, its variables and its health check.
@NullMarked
package io.highwater.runner.launch;

import org.jspecify.annotations.NullMarked;
