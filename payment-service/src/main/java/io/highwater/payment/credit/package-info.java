/// Customers' credit and the payments of their orders: the rules ([io.highwater.payment.credit.Credit],
/// [io.highwater.payment.credit.Payment]), the services ([io.highwater.payment.credit.PaymentService],
/// [io.highwater.payment.credit.CreditLimitService]) and the repositories they need.
@NullMarked
package io.highwater.payment.credit;

import org.jspecify.annotations.NullMarked;
