package io.highwater.testing.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;

/// PKCS #12 stores for a TLS cluster and its clients, generated with the JDK's `keytool`. Each party has a key store
/// with a self-signed certificate for the loopback address, and one trust store contains all certificates.
///
/// @param directory the folder of the stores
public record Certificates(Path directory) {
    /// The password of every store and key.
    public static final String PASSWORD = "changeit";

    /// @param parties names for [#keyStore]; with client authentication, each principal is `User:CN=<party>`
    public static Certificates create(Path directory, String... parties) throws IOException, InterruptedException {
        var certificates = new Certificates(Files.createDirectories(directory));
        for (String party : parties) {
            certificates.generate(party);
        }
        certificates.trust(List.of(parties));
        return certificates;
    }

    public Path keyStore(String party) {
        return directory.resolve(party + ".p12");
    }

    public Path trustStore() {
        return directory.resolve("trusted.p12");
    }

    private void generate(String party) throws IOException, InterruptedException {
        Path log = directory.resolve(party + ".log");
        var keytool = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-genkeypair",
                "-keystore",
                keyStore(party).toString(),
                "-storetype",
                "PKCS12",
                "-storepass",
                PASSWORD,
                "-alias",
                party,
                "-keyalg",
                "EC",
                "-dname",
                "CN=" + party,
                "-ext",
                "san=ip:127.0.0.1,dns:localhost");
        int exitCode = keytool.redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        if (exitCode != 0) {
            throw new IOException("keytool ended with " + exitCode + ": " + Files.readString(log));
        }
    }

    private void trust(List<String> parties) throws IOException {
        try {
            var trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            for (String party : parties) {
                var own = KeyStore.getInstance(keyStore(party).toFile(), PASSWORD.toCharArray());
                trusted.setCertificateEntry(party, own.getCertificate(party));
            }
            try (var file = Files.newOutputStream(trustStore())) {
                trusted.store(file, PASSWORD.toCharArray());
            }
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot make " + trustStore(), e);
        }
    }
}
