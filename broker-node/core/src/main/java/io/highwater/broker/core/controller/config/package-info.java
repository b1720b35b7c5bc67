/// Validates, alters and describes configs, and resolves their effective values. The configs themselves are defined in
/// `io.highwater.broker.settings`.
@NullMarked
package io.highwater.broker.core.controller.config;

import org.jspecify.annotations.NullMarked;
