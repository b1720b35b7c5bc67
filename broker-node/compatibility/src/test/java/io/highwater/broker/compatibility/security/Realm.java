package io.highwater.broker.compatibility.security;

import static org.awaitility.Awaitility.await;

import io.highwater.broker.compatibility.Command;
import io.highwater.testing.ports.ReservedPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An MIT Kerberos KDC on a loopback port, used by this JVM and by the brokers that it starts.
record Realm(Path directory, Process kdc) implements AutoCloseable {
    private static final String PROPERTY = "java.security.krb5.conf";

    static Realm start(Path directory) throws Exception {
        int port = ReservedPorts.take();
        Path settings = Files.writeString(
                Files.createDirectories(directory).resolve("krb5.conf"), """
                    [libdefaults]
                    default_realm = SHOP.TEST
                    dns_lookup_kdc = false
                    dns_canonicalize_hostname = false
                    qualify_shortname = ""
                    rdns = false
                    udp_preference_limit = 1
                    [realms]
                    SHOP.TEST = {
                      kdc = 127.0.0.1:%1$s
                      kdc_listen = 127.0.0.1:%1$s
                      kdc_tcp_listen = 127.0.0.1:%1$s
                      database_name = %2$s/principals
                      key_stash_file = %2$s/stash
                    }
                    """.formatted(port, directory));
        Command.installed("", environment(directory), List.of("/usr/sbin/kdb5_util", "create", "-s", "-P", "master"))
                .succeeded();
        String principals = Stream.of("kafka/localhost", "alice", "alice/unmapped")
                .map(name -> "addprinc -randkey %s\nktadd -k %s/keytab %s\n".formatted(name, directory, name))
                .collect(Collectors.joining());
        Command.installed(principals, environment(directory), List.of("/usr/sbin/kadmin.local"))
                .succeeded();
        var kdc = new ProcessBuilder("/usr/sbin/krb5kdc", "-n")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("kdc.out").toFile());
        kdc.environment().putAll(environment(directory));
        var realm = new Realm(directory, kdc.start());
        await().atMost(Duration.ofSeconds(30))
                .until(() -> Command.installed(
                                        "",
                                        realm.environment(),
                                        List.of("kinit", "-kt", directory + "/keytab", "alice"))
                                .exitCode()
                        == 0);
        System.setProperty(PROPERTY, settings.toString());
        return realm;
    }

    /// Returns the environment for native programs, with a ticket for Alice.
    Map<String, String> environment() {
        return environment(directory);
    }

    private static Map<String, String> environment(Path directory) {
        return Map.of(
                "KRB5_CONFIG",
                directory + "/krb5.conf",
                "KRB5_KDC_PROFILE",
                directory + "/krb5.conf",
                "KRB5CCNAME",
                directory + "/tickets");
    }

    String jaas(String principal) {
        return "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true refreshKrb5Config=true serviceName=kafka keyTab=\"%s/keytab\" principal=\"%s@SHOP.TEST\";"
                .formatted(directory, principal);
    }

    @Override
    public void close() {
        System.clearProperty(PROPERTY);
        kdc.destroy();
        kdc.onExit().join();
    }
}
