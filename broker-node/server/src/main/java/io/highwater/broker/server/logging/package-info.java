/// Logging for the executable jar: one line per event on standard output. A full logging framework would take longer to
/// start than opening the data. An application that embeds the broker uses its own logging instead.
@NullMarked
package io.highwater.broker.server.logging;

import org.jspecify.annotations.NullMarked;
