/// The log's file system abstraction, and the only package that opens files.
///
/// All other packages use [Disk], so that a simulated disk can tear writes, lose unflushed data and flip bits. Every
/// failure surfaces as a [DirectoryFaultException] that names the file and the position.
@NullMarked
package io.highwater.broker.log.store;

import org.jspecify.annotations.NullMarked;
