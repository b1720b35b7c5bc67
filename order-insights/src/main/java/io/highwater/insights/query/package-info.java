/// Interactive queries: reads each partition on the instance that hosts it, and merges the results.
@NullMarked
package io.highwater.insights.query;

import org.jspecify.annotations.NullMarked;
