package io.highwater.broker.settings;

import java.util.List;

/// Settings for encryption, authentication and authorization.
interface SecuritySettings {
    String NO_PLUGINS = "this broker loads no plug-ins";
    String NO_ASSERTIONS = "a node gets its token with client credentials or from a file";
    String ON_DEMAND = "keys and credentials are fetched when a login needs them";

    Section AUTHORIZATION = Section.of(Scope.READ_ONLY, "Authorization");

    Setting<String> AUTHORIZER = AUTHORIZATION
            .text("authorizer.class.name", "")
            .among("", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .is("Switches ACLs on.");
    Setting<String> SUPER_USERS = AUTHORIZATION
            .text("super.users", null)
            .is("Users that may do everything, as User:name between semicolons.");
    Setting<Boolean> ALLOW_EVERYONE = AUTHORIZATION
            .bool("allow.everyone.if.no.acl.found", false)
            .is("Whether a resource without rules is open to every user.");
    Setting<String> AUTHORIZER_LOG = AUTHORIZATION
            .text("highwater.authorizer.log.file", null)
            .is("File for denied requests; without one they go to the logger kafka.authorizer.logger.");

    List<Setting<?>> AUTHORIZATION_UNSUPPORTED = List.of(AUTHORIZATION
            .<String>define(
                    "principal.builder.class",
                    Type.CLASS,
                    "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder")
            .unavailable(NO_PLUGINS)
            .is("The class that derives a user from a connection."));

    Section AUTHENTICATION = Section.of(Scope.READ_ONLY, "Authentication");

    Setting<Integer> FAILED_LOGIN_DELAY_MS = AUTHENTICATION
            .integer("connection.failed.authentication.delay.ms", 100)
            .atLeast(0)
            .is("How long the answer to a failed login is delayed.");
    Setting<Long> MAX_REAUTH_MS = AUTHENTICATION
            .longInteger("connections.max.reauth.ms", 0)
            .is("Time after which a client must log in again.");
    Setting<Long> TOKEN_EXPIRY_MS = AUTHENTICATION
            .longInteger("delegation.token.expiry.time.ms", 86_400_000)
            .atLeast(1)
            .is("How long a token is valid without a renewal.");
    Setting<Long> TOKEN_MAX_LIFETIME_MS = AUTHENTICATION
            .longInteger("delegation.token.max.lifetime.ms", 604_800_000)
            .atLeast(1)
            .is("How long a token can be renewed.");
    Setting<String> TOKEN_SECRET = AUTHENTICATION
            .<String>define("delegation.token.secret.key", Type.PASSWORD, null)
            .is("The secret that signs tokens.");
    Setting<String> FIRST_SCRAM_USERS = AUTHENTICATION
            .<String>define("highwater.scram.users", Type.PASSWORD, null)
            .is("The users of a new cluster between semicolons, each as SCRAM-SHA-512=[name=a,password=b].");
    Setting<Long> LOGIN_TIMEOUT_MS = AUTHENTICATION
            .longInteger("highwater.login.timeout.ms", 30_000)
            .atLeast(1)
            .is("Time that a new connection has for its TLS handshake, and again for its login.");

    List<Setting<?>> AUTHENTICATION_UNSUPPORTED = List.of(AUTHENTICATION
            .longInteger("delegation.token.expiry.check.interval.ms", 3_600_000)
            .atLeast(1)
            .withoutEffect("expired tokens are removed when the next one is issued")
            .is("How often expired tokens are looked for."));

    Section TLS = Section.of(Scope.READ_ONLY, "TLS");

    Setting<Boolean> SSL_ALLOW_DN_CHANGES =
            TLS.bool("ssl.allow.dn.changes", false).is("Whether a new certificate may have another name.");
    Setting<Boolean> SSL_ALLOW_SAN_CHANGES =
            TLS.bool("ssl.allow.san.changes", false).is("Whether a new certificate may have other alternative names.");
    Setting<List<String>> SSL_CIPHER_SUITES =
            TLS.list("ssl.cipher.suites", "").is("Allowed cipher suites; all when empty.");
    Setting<String> SSL_CLIENT_AUTH = TLS.text("ssl.client.auth", "none")
            .among("required", "requested", "none")
            .is("Whether clients must show a certificate.");
    Setting<List<String>> SSL_ENABLED_PROTOCOLS =
            TLS.list("ssl.enabled.protocols", "TLSv1.2,TLSv1.3").is("Allowed versions of TLS.");
    Setting<String> SSL_ENDPOINT_IDENTIFICATION =
            TLS.text("ssl.endpoint.identification.algorithm", "https").is("How the name of a server is checked.");
    Setting<String> SSL_KEY_PASSWORD =
            TLS.<String>define("ssl.key.password", Type.PASSWORD, null).is("Password of the private key.");
    Setting<String> SSL_KEYMANAGER_ALGORITHM =
            TLS.text("ssl.keymanager.algorithm", "SunX509").is("Algorithm of the key manager.");
    Setting<String> SSL_KEYSTORE_CERTIFICATE_CHAIN = TLS.<String>define(
                    "ssl.keystore.certificate.chain", Type.PASSWORD, null)
            .is("The certificate chain, as PEM.");
    Setting<String> SSL_KEYSTORE_KEY =
            TLS.<String>define("ssl.keystore.key", Type.PASSWORD, null).is("The private key, as PEM.");
    Setting<String> SSL_KEYSTORE_LOCATION =
            TLS.text("ssl.keystore.location", null).is("File of the key store.");
    Setting<String> SSL_KEYSTORE_PASSWORD =
            TLS.<String>define("ssl.keystore.password", Type.PASSWORD, null).is("Password of the key store.");
    Setting<String> SSL_KEYSTORE_TYPE = TLS.text("ssl.keystore.type", "JKS").is("Format of the key store.");
    Setting<String> SSL_PRINCIPAL_MAPPING_RULES =
            TLS.text("ssl.principal.mapping.rules", "DEFAULT").is("How the name in a certificate becomes a user.");
    Setting<String> SSL_PROVIDER = TLS.text("ssl.provider", null)
            .is("A provider of the JVM, such as SunJSSE; without one, BoringSSL where it can be loaded.");
    Setting<String> SSL_TRUSTMANAGER_ALGORITHM =
            TLS.text("ssl.trustmanager.algorithm", "PKIX").is("Algorithm of the trust manager.");
    Setting<String> SSL_TRUSTSTORE_CERTIFICATES = TLS.<String>define("ssl.truststore.certificates", Type.PASSWORD, null)
            .is("Trusted certificates, as PEM.");
    Setting<String> SSL_TRUSTSTORE_LOCATION =
            TLS.text("ssl.truststore.location", null).is("File of the trust store.");
    Setting<String> SSL_TRUSTSTORE_PASSWORD =
            TLS.<String>define("ssl.truststore.password", Type.PASSWORD, null).is("Password of the trust store.");
    Setting<String> SSL_TRUSTSTORE_TYPE = TLS.text("ssl.truststore.type", "JKS").is("Format of the trust store.");

    List<Setting<?>> TLS_UNSUPPORTED = List.of(
            TLS.text("security.providers", null)
                    .unavailable(NO_PLUGINS)
                    .is("Classes that add providers of algorithms."),
            TLS.<String>define("ssl.engine.factory.class", Type.CLASS, null)
                    .unavailable(NO_PLUGINS)
                    .is("A class that creates TLS engines."),
            TLS.text("ssl.protocol", "TLSv1.3")
                    .withoutEffect("the newest of ssl.enabled.protocols is preferred")
                    .is("Version of TLS that is preferred."),
            TLS.text("ssl.secure.random.implementation", null)
                    .withoutEffect("the provider of TLS chooses it")
                    .is("Source of random numbers."));

    Section SASL = Section.of(Scope.READ_ONLY, "SASL");

    Setting<List<String>> SASL_ENABLED_MECHANISMS =
            SASL.list("sasl.enabled.mechanisms", "GSSAPI").is("Mechanisms that clients may use.");
    Setting<String> SASL_CONTROLLER_MECHANISM =
            SASL.text("sasl.mechanism.controller.protocol", "GSSAPI").is("Mechanism between nodes and controllers.");
    Setting<String> SASL_INTER_BROKER_MECHANISM =
            SASL.text("sasl.mechanism.inter.broker.protocol", "GSSAPI").is("Mechanism between brokers.");
    Setting<String> SASL_JAAS_CONFIG =
            SASL.<String>define("sasl.jaas.config", Type.PASSWORD, null).is("Login modules, in the format of JAAS.");
    Setting<String> SASL_SERVER_HANDLER = SASL.<String>define("sasl.server.callback.handler.class", Type.CLASS, null)
            .is("For OAUTHBEARER, the validator of Apache Kafka; plug-ins are refused.");
    Setting<Integer> SASL_SERVER_MAX_RECEIVE_SIZE =
            SASL.integer("sasl.server.max.receive.size", 524_288).is("Largest message of a login.");

    List<Setting<?>> SASL_UNSUPPORTED = List.of(
            SASL.<String>define("sasl.client.callback.handler.class", Type.CLASS, null)
                    .withoutEffect(NO_PLUGINS)
                    .is("A class that answers for a node that logs in."),
            SASL.<String>define("sasl.login.callback.handler.class", Type.CLASS, null)
                    .withoutEffect(NO_PLUGINS)
                    .is("A class that fetches credentials."),
            SASL.<String>define("sasl.login.class", Type.CLASS, null)
                    .withoutEffect(NO_PLUGINS)
                    .is("The class that logs in."),
            SASL.<Integer>define("sasl.login.connect.timeout.ms", Type.INT, null)
                    .withoutEffect("an identity provider has five seconds")
                    .is("How long a login waits for a connection to its provider."),
            SASL.<Integer>define("sasl.login.read.timeout.ms", Type.INT, null)
                    .withoutEffect("an identity provider has five seconds")
                    .is("How long a login waits for its provider."),
            SASL.shortInteger("sasl.login.refresh.buffer.seconds", 300)
                    .withoutEffect(ON_DEMAND)
                    .is("Time before the end of a credential in which it is renewed in any case."),
            SASL.shortInteger("sasl.login.refresh.min.period.seconds", 60)
                    .withoutEffect(ON_DEMAND)
                    .is("Shortest time between two renewals."),
            SASL.decimal("sasl.login.refresh.window.factor", 0.8)
                    .withoutEffect(ON_DEMAND)
                    .is("Part of its life after which a credential is renewed."),
            SASL.decimal("sasl.login.refresh.window.jitter", 0.05)
                    .withoutEffect(ON_DEMAND)
                    .is("Random part of that time."),
            SASL.longInteger("sasl.login.retry.backoff.max.ms", 10_000)
                    .withoutEffect(ON_DEMAND)
                    .is("Longest wait after a failed login."),
            SASL.longInteger("sasl.login.retry.backoff.ms", 100)
                    .withoutEffect(ON_DEMAND)
                    .is("Wait after a failed login."));

    Section KERBEROS = Section.of(Scope.READ_ONLY, "Kerberos");

    Setting<List<String>> KERBEROS_NAME_RULES =
            KERBEROS.list("sasl.kerberos.principal.to.local.rules", "DEFAULT").is("How a principal becomes a user.");
    Setting<String> KERBEROS_SERVICE_NAME =
            KERBEROS.text("sasl.kerberos.service.name", null).is("The principal of the brokers.");

    List<Setting<?>> KERBEROS_UNSUPPORTED = List.of(
            KERBEROS.text("sasl.kerberos.kinit.cmd", "/usr/bin/kinit")
                    .withoutEffect(ON_DEMAND)
                    .is("Where the program kinit is."),
            KERBEROS.longInteger("sasl.kerberos.min.time.before.relogin", 60_000)
                    .withoutEffect(ON_DEMAND)
                    .is("Shortest time between two attempts to renew a ticket."),
            KERBEROS.decimal("sasl.kerberos.ticket.renew.jitter", 0.05)
                    .withoutEffect(ON_DEMAND)
                    .is("Random part of the time until a ticket is renewed."),
            KERBEROS.decimal("sasl.kerberos.ticket.renew.window.factor", 0.8)
                    .withoutEffect(ON_DEMAND)
                    .is("Part of its life after which a ticket is renewed."));

    Section OAUTH = Section.of(Scope.READ_ONLY, "OAuth");

    Setting<Boolean> OAUTH_ALLOW_UNVERIFIED_AUDIENCE = OAUTH.bool("sasl.oauthbearer.allow.unverified.audience", false)
            .is("Whether tokens for any audience are accepted.");
    Setting<Boolean> OAUTH_ALLOW_UNVERIFIED_ISSUER = OAUTH.bool("sasl.oauthbearer.allow.unverified.issuer", false)
            .is("Whether tokens of any issuer are accepted.");
    Setting<String> OAUTH_CLIENT_ID = OAUTH.text("sasl.oauthbearer.client.credentials.client.id", null)
            .is("Id of the client at the provider of tokens.");
    Setting<String> OAUTH_CLIENT_SECRET = OAUTH.<String>define(
                    "sasl.oauthbearer.client.credentials.client.secret", Type.PASSWORD, null)
            .is("Secret of that client.");
    Setting<Integer> OAUTH_CLOCK_SKEW_SECONDS =
            OAUTH.integer("sasl.oauthbearer.clock.skew.seconds", 30).is("Difference of clocks that is tolerated.");
    Setting<List<String>> OAUTH_EXPECTED_AUDIENCE =
            OAUTH.list("sasl.oauthbearer.expected.audience", "").is("Audiences of which one must be named in a token.");
    Setting<String> OAUTH_EXPECTED_ISSUER =
            OAUTH.text("sasl.oauthbearer.expected.issuer", null).is("Issuer that a token must name.");
    Setting<Long> OAUTH_JWKS_ENDPOINT_REFRESH_MS = OAUTH.longInteger(
                    "sasl.oauthbearer.jwks.endpoint.refresh.ms", 3_600_000)
            .is("How often the provider's keys are fetched.");
    Setting<String> OAUTH_JWKS_ENDPOINT_URL =
            OAUTH.text("sasl.oauthbearer.jwks.endpoint.url", null).is("Where the provider's keys are.");
    Setting<String> OAUTH_SCOPE = OAUTH.text("sasl.oauthbearer.scope", null).is("Scope that is asked for.");
    Setting<String> OAUTH_SUB_CLAIM_NAME =
            OAUTH.text("sasl.oauthbearer.sub.claim.name", "sub").is("Name of the claim with the user.");
    Setting<String> OAUTH_TOKEN_ENDPOINT_URL =
            OAUTH.text("sasl.oauthbearer.token.endpoint.url", null).is("Where tokens are fetched.");

    List<Setting<?>> OAUTH_UNSUPPORTED = List.of(
            OAUTH.text("sasl.oauthbearer.assertion.algorithm", "RS256")
                    .withoutEffect(NO_ASSERTIONS)
                    .is("Algorithm that signs assertions."),
            OAUTH.text("sasl.oauthbearer.assertion.claim.aud", null)
                    .withoutEffect(NO_ASSERTIONS)
                    .is("Audience of assertions."),
            OAUTH.integer("sasl.oauthbearer.assertion.claim.exp.seconds", 300)
                    .between(0, 86_400)
                    .withoutEffect(NO_ASSERTIONS)
                    .is("How long an assertion is valid."),
            OAUTH.text("sasl.oauthbearer.assertion.claim.iss", null)
                    .withoutEffect(NO_ASSERTIONS)
                    .is("Issuer of assertions."),
            OAUTH.bool("sasl.oauthbearer.assertion.claim.jti.include", false)
                    .withoutEffect(NO_ASSERTIONS)
                    .is("Whether assertions have an id."),
            OAUTH.integer("sasl.oauthbearer.assertion.claim.nbf.seconds", 60)
                    .between(0, 3600)
                    .withoutEffect(NO_ASSERTIONS)
                    .is("How far back the validity of an assertion begins."),
            OAUTH.text("sasl.oauthbearer.assertion.claim.sub", null)
                    .withoutEffect(NO_ASSERTIONS)
                    .is("Subject of assertions."),
            OAUTH.text("sasl.oauthbearer.assertion.file", null)
                    .withoutEffect(NO_ASSERTIONS)
                    .is("File with a finished assertion."),
            OAUTH.text("sasl.oauthbearer.assertion.private.key.file", null)
                    .withoutEffect(NO_ASSERTIONS)
                    .is("File of the key that signs assertions."),
            OAUTH.<String>define("sasl.oauthbearer.assertion.private.key.passphrase", Type.PASSWORD, null)
                    .withoutEffect(NO_ASSERTIONS)
                    .is("Password of that key."),
            OAUTH.text("sasl.oauthbearer.assertion.template.file", null)
                    .withoutEffect(NO_ASSERTIONS)
                    .is("File with further claims of assertions."),
            OAUTH.longInteger("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", 10_000)
                    .withoutEffect(ON_DEMAND)
                    .is("Longest wait after a failed attempt to fetch them."),
            OAUTH.longInteger("sasl.oauthbearer.jwks.endpoint.retry.backoff.ms", 100)
                    .withoutEffect(ON_DEMAND)
                    .is("Wait after a failed attempt to fetch them."),
            OAUTH.<String>define(
                            "sasl.oauthbearer.jwt.retriever.class",
                            Type.CLASS,
                            "org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever")
                    .withoutEffect(NO_PLUGINS)
                    .is("The class that fetches tokens."),
            OAUTH.<String>define(
                            "sasl.oauthbearer.jwt.validator.class",
                            Type.CLASS,
                            "org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator")
                    .unavailable(NO_PLUGINS)
                    .is("The class that checks tokens."),
            OAUTH.text("sasl.oauthbearer.scope.claim.name", "scope")
                    .withoutEffect("rights come from ACLs, not from scopes")
                    .is("Name of the claim with the scope."));
}
