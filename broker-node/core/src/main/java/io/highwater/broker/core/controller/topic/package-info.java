/// Creates, deletes and describes topics.
@NullMarked
package io.highwater.broker.core.controller.topic;

import org.jspecify.annotations.NullMarked;
