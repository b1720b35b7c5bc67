/// The audit log of operators' actions and their reasons.
@NullMarked
package io.highwater.console.audit;

import org.jspecify.annotations.NullMarked;
