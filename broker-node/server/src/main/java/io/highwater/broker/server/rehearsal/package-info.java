/// The training run for the JVM's AOT cache: starts, exercises and stops a node in a temporary directory.
@NullMarked
package io.highwater.broker.server.rehearsal;

import org.jspecify.annotations.NullMarked;
