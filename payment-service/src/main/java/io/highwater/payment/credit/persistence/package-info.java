/// Bulk SQL for payments and credits: retention and reconciliation.
@NullMarked
package io.highwater.payment.credit.persistence;

import org.jspecify.annotations.NullMarked;
