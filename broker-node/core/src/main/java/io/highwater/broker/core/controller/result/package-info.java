/// The results of controller operations: metadata records with a response, or an error.
@NullMarked
package io.highwater.broker.core.controller.result;

import org.jspecify.annotations.NullMarked;
