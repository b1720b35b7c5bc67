package io.highwater.broker.log.store;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Recognizes a full disk by its error message. The JDK has no exception for ENOSPC and EDQUOT, and provides only the C
/// library's message, which on Linux is in the user's language.
final class DiskFullMessages {
    private static final List<String> ENGLISH = List.of("no space left", "quota exceeded", "not enough space");
    private static final int LINUX_ENOSPC = 28;
    private static final int LINUX_EDQUOT = 122;

    private DiskFullMessages() {}

    static boolean match(IOException fault) {
        String text = fault instanceof FileSystemException ofFile ? ofFile.getReason() : fault.getMessage();
        return text != null
                && (ENGLISH.stream().anyMatch(text.toLowerCase(Locale.ROOT)::contains)
                        || translated().anyMatch(text::contains));
    }

    private static Stream<String> translated() {
        return Stream.of(LINUX_ENOSPC, LINUX_EDQUOT).flatMap(error -> strerror(error).stream());
    }

    /// Returns the C library's message for an errno, assuming a UTF-8 locale, or empty if native calls are
    /// unavailable.
    @SuppressWarnings("restricted")
    private static Optional<String> strerror(int error) {
        try {
            var linker = Linker.nativeLinker();
            var function = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("strerror"),
                    FunctionDescriptor.of(ValueLayout.ADDRESS, ValueLayout.JAVA_INT));
            var text = (MemorySegment) function.invokeExact(error);
            return Optional.of(text.reinterpret(Long.MAX_VALUE).getString(0));
        } catch (Throwable _) {
            // invokeExact declares Throwable. The caller reports the disk fault either way.
            return Optional.empty();
        }
    }
}
