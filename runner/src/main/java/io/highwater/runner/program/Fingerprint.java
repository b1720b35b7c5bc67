package io.highwater.runner.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/// Eight hexadecimal digits for a file's name, which change with what the file was made from.
final class Fingerprint {
    private Fingerprint() {}

    static String of(Stream<String> facts) {
        var crc = new CRC32();
        facts.forEach(fact -> crc.update((fact + "\n").getBytes(UTF_8)));
        return HexFormat.of().toHexDigits(crc.getValue(), 8);
    }
}
