/// The numbers of order-insights, as charts.
@NullMarked
package io.highwater.console.page.insights;

import org.jspecify.annotations.NullMarked;
