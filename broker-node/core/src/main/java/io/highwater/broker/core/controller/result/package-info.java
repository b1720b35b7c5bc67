/// What a decision of the controller returns: records with a response, or an error.
@NullMarked
package io.highwater.broker.core.controller.result;

import org.jspecify.annotations.NullMarked;
