/// A calendar that sends a reminder a day before each appointment.
@NullMarked
package io.highwater.examples.reminders;

import org.jspecify.annotations.NullMarked;
