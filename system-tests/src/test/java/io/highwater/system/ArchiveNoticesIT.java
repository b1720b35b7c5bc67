package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that `NOTICES` covers every jar: it is generated from the archives' POMs, but services add their own jars.
@EnabledIfSystemProperty(named = "archives", matches = ".+", disabledReason = "needs -Parchives")
@Tag("full")
class ArchiveNoticesIT {
    @ParameterizedTest
    @CsvSource({"highwater-broker-*.tar.gz, lib/kafka-tools", "highwater-[0-9]*.tar.gz, programs/lib"})
    void everyLibraryHasItsLicence(String archive, String folder) throws IOException {
        Path home = Archive.unpack(archive);
        var named = Files.readAllLines(home.resolve("NOTICES")).stream()
                .map(ArchiveNoticesIT::withoutVersion)
                .toList();

        assertThat(thirdPartyLibraries(home, folder)).isNotEmpty().isSubsetOf(named);
        assertThat(home.resolve("licenses")).isDirectoryRecursivelyContaining("glob:**/kafka-clients-*/**NOTICE*");
    }

    private static List<String> thirdPartyLibraries(Path home, String folder) throws IOException {
        String name = home.getFileName().toString();
        String ownVersion = name.substring(withoutVersion(name).length());
        try (var jars = Files.list(home.resolve(folder))) {
            return jars.map(jar -> jar.getFileName().toString())
                    .filter(jar -> !jar.endsWith(ownVersion + ".jar"))
                    .map(ArchiveNoticesIT::withoutVersion)
                    .toList();
        }
    }

    private static String withoutVersion(String name) {
        return name.replaceFirst("-v?\\d.*", "");
    }
}
