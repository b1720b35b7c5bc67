/// Starts, works and stops a node in a temporary folder, for a JVM that learns from it what to load ahead of time.
@NullMarked
package io.highwater.broker.server.rehearsal;

import org.jspecify.annotations.NullMarked;
