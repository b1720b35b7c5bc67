/// The consistency rules between the log and the services' data. Pure: no I/O and no clock.
///
/// The log is read before the ledgers. An entry that is behind the log has therefore lost data, however busy the
/// platform is, while one that is ahead of the log has not.
@NullMarked
package io.highwater.runner.shop.reconcile.rules;

import org.jspecify.annotations.NullMarked;
