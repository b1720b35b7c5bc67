package io.highwater.broker.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.common.security.kerberos.KerberosName;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that mapping rules yield the same principals as Apache Kafka's own classes.
class PrincipalMapperTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "DEFAULT",
                "RULE:^CN=(.*?),OU=(.*?),.*$/$1@$2/L, DEFAULT",
                "RULE:^.*[Cc][Nn]=([a-zA-Z0-9.]*).*$/$1/U",
                "RULE:^CN=(a)\\/b$/slash$3/,RULE:^CN=(\\w{1,3})$/$1/"
            })
    void forCertificates(String rules) {
        for (String name : List.of("CN=Duke,OU=Shop,O=Example", "CN=a/b", "CN=abc", "O=none")) {
            assertThat(PrincipalMapper.forCertificates(rules).user(name).map(Principal::name))
                    .as(name)
                    .isEqualTo(attempt(() -> SslPrincipalMapper.fromRules(rules).getName(name)));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DEFAULT",
                "RULE:[1:$1@$0](.*@OTHER)s/@.*//,DEFAULT",
                "RULE:[2:$1-$2]s/a/o/g/U",
                "RULE:[1:$1]/L",
                "RULE:[2:$2](b.*)s/a/o/"
            })
    void forKerberos(String text) {
        List<String> rules = List.of(text.split(","));
        var kafkas = KerberosShortNamer.fromUnparsedRules("SHOP", rules);
        for (String name : List.of("Alice@SHOP", "alice@OTHER", "kafka/banana@SHOP", "kafka/host@OTHER")) {
            assertThat(PrincipalMapper.forKerberos(rules, "SHOP").user(name).map(Principal::name))
                    .as(name)
                    .isEqualTo(attempt(() -> kafkas.shortName(KerberosName.parse(name))));
        }
    }

    private static Optional<String> attempt(Callable<String> mapping) {
        try {
            return Optional.of(mapping.call());
        } catch (Exception _) {
            return Optional.empty();
        }
    }
}
