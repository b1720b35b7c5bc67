package io.highwater.runner.secure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.runner.PlatformException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Creates a certificate authority for this platform, and the brokers' certificate, with the JDK's `keytool`.
///
/// @param furtherHosts broker host names in addition to those for `localhost` and Docker Compose
record Certificates(Secrets secrets, List<String> furtherHosts) {
    /// The CA certificate that clients trust.
    static final String AUTHORITY = "authority.pem";
    /// The brokers' private key and certificate chain.
    static final String BROKER = "broker/broker.pem";

    static final String STORE = "authority.p12";
    private static final String ISSUER = "CN=Highwater local authority";
    private static final String NAMES = "dns:localhost,ip:127.0.0.1,dns:broker,dns:broker-1,dns:broker-2,dns:broker-3";
    private static final Duration RENEWAL = Duration.ofDays(365);

    Certificates(Secrets secrets) {
        this(secrets, List.of());
    }

    /// Issues the brokers' certificate if it is missing, expires within a year, or lacks a host name. A certificate
    /// from another issuer is never replaced.
    void ensure() throws InterruptedException {
        try {
            if (!secrets.has(BROKER) || isDue()) {
                issue();
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new PlatformException(
                    "cannot prepare %s: %s".formatted(secrets.folder().resolve(BROKER), e.getMessage()), e);
        }
    }

    private boolean isDue() throws GeneralSecurityException {
        String text = secrets.read(BROKER);
        byte[] first = text.substring(Math.max(0, text.indexOf("-----BEGIN CERTIFICATE")))
                .getBytes(UTF_8);
        var certificate = (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(first));
        boolean endsSoon =
                certificate.getNotAfter().toInstant().isBefore(Instant.now().plus(RENEWAL));
        return certificate.getIssuerX500Principal().getName().equals(ISSUER)
                && (endsSoon || !hosts(certificate).containsAll(furtherHosts));
    }

    private static List<String> hosts(X509Certificate certificate) throws GeneralSecurityException {
        return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                .flatMap(Collection::stream)
                .map(typeAndName -> String.valueOf(typeAndName.get(1)))
                .toList();
    }

    private void issue() throws IOException, GeneralSecurityException, InterruptedException {
        if (!secrets.has(STORE)) {
            generate("authority", ISSUER, "-validity 7300 -ext bc:critical=ca:true -ext ku=keyCertSign");
        }
        String further = furtherHosts.stream().map(",dns:"::concat).collect(Collectors.joining());
        String alias = "broker-" + System.currentTimeMillis();
        generate(alias, "CN=broker", "-validity 730 -signer authority -ext san=" + NAMES + further);
        char[] password = secrets.password("authority").toCharArray();
        var store = KeyStore.getInstance(secrets.folder().resolve(STORE).toFile(), password);
        secrets.write(
                AUTHORITY,
                Secrets.pem("CERTIFICATE", store.getCertificate("authority").getEncoded())
                        .getBytes(UTF_8));
        String key = Secrets.pem("PRIVATE KEY", store.getKey(alias, password).getEncoded());
        secrets.write(
                BROKER,
                (key + Secrets.pem("CERTIFICATE", store.getCertificate(alias).getEncoded())).getBytes(UTF_8));
    }

    private void generate(String alias, String subject, String options) throws IOException, InterruptedException {
        Path store = secrets.folder().resolve(STORE);
        var keytool = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                // C2 compilation would take more than half of keytool's CPU time.
                "-J-XX:TieredStopAtLevel=1",
                "-genkeypair",
                "-keystore",
                store.toString(),
                "-alias",
                alias,
                "-dname",
                subject);
        keytool.command()
                .addAll(List.of(("-storepass:env PASSWORD -keyalg EC -groupname secp256r1 -startdate -1d " + options)
                        .split(" ")));
        keytool.environment().put("PASSWORD", secrets.password("authority"));
        Process process = keytool.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(output.strip());
        }
        Files.setPosixFilePermissions(store, PosixFilePermissions.fromString("rw-------"));
    }
}
