/// Binds the settings, checks the application, and assembles the stages for each typed listener.
@NullMarked
package io.highwater.listeners;

import org.jspecify.annotations.NullMarked;
