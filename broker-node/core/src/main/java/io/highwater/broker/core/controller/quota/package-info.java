/// Changes and describes client quotas.
@NullMarked
package io.highwater.broker.core.controller.quota;

import org.jspecify.annotations.NullMarked;
