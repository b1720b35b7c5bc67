/// The application that is measured. Its Spring profile selects the outbox.
@NullMarked
package io.highwater.relay.benchmarks.bank;

import org.jspecify.annotations.NullMarked;
