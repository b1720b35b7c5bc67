package io.highwater.runner.generator;

import java.nio.file.Path;
import java.util.List;

/// The result of `new service`, apart from the new module itself.
///
/// @param changed the existing files that were edited
/// @param byHand the snippets for which no insertion point was found, each with its file name
public record AddedService(int port, List<Path> changed, List<String> byHand) {}
