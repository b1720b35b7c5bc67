/// Validates, changes and describes configurations, and finds the source that counts. The settings themselves are
/// defined in [io.highwater.broker.settings].
@NullMarked
package io.highwater.broker.core.controller.config;

import org.jspecify.annotations.NullMarked;
