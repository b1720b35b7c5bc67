package io.highwater.broker.log.store;

/// One entry of a directory listing.
///
/// @param name the file name without the directory
/// @param size the size in bytes; undefined for a directory
/// @param lastModifiedMs when the content last changed, in epoch milliseconds
public record DiskEntry(String name, long size, long lastModifiedMs, boolean isDirectory) {}
