/// Changes ACLs, SCRAM credentials and delegation tokens.
@NullMarked
package io.highwater.broker.core.controller.access;

import org.jspecify.annotations.NullMarked;
