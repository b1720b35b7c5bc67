package io.highwater.runner.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/// A checksum of a file's inputs, as eight hexadecimal digits for use in its name.
final class Fingerprint {
    private Fingerprint() {}

    static String of(Stream<String> facts) {
        var crc = new CRC32();
        facts.forEach(fact -> crc.update((fact + "\n").getBytes(UTF_8)));
        return HexFormat.of().toHexDigits(crc.getValue(), 8);
    }
}
