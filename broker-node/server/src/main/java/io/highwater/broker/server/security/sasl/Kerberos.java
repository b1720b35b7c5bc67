package io.highwater.broker.server.security.sasl;

import io.highwater.broker.log.segment.BatchScanner.Step;
import io.highwater.broker.server.config.ListenerConfig;
import io.highwater.broker.server.security.Principal;
import io.highwater.broker.server.security.PrincipalMapper;
import io.highwater.broker.settings.Settings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;

/// The GSSAPI mechanism, on the JVM's Kerberos. The node's principal is `service/host@REALM`, with its key in a keytab.
final class Kerberos implements Mechanism {
    static final String NAME = "GSSAPI";

    private static final Duration TICKET_MARGIN = Duration.ofMinutes(1);

    private final ListenerConfig config;
    private final Jaas jaas;
    private final String service;
    private final @Nullable String host;
    private final PrincipalMapper names;
    private volatile Subject subject;

    Kerberos(ListenerConfig config) {
        this.config = config;
        this.jaas = Jaas.of(config, "Krb5LoginModule");
        if (jaas.options().isEmpty()) {
            throw config.unusable(
                    "GSSAPI needs %ssasl.jaas.config with a Krb5LoginModule; sasl.enabled.mechanisms names other mechanisms"
                            .formatted(config.prefixes().getFirst()));
        }
        try {
            this.subject = logIn(jaas);
            this.names = PrincipalMapper.forKerberos(
                    config.get(Settings.KERBEROS_NAME_RULES), new KerberosPrincipal("any").getRealm());
        } catch (LoginException | IllegalArgumentException e) {
            throw config.unusable("Kerberos cannot be set up: " + e.getMessage());
        }
        String[] own = subject.getPrincipals().stream()
                .map(principal -> principal.getName())
                .findFirst()
                .orElseThrow(() -> config.unusable("the Krb5LoginModule must name a principal"))
                .split("[/@]", -1);
        this.service = own[0];
        this.host = own.length > 2 ? own[1] : null;
    }

    private static Subject logIn(Jaas jaas) throws LoginException {
        var entry = new AppConfigurationEntry(
                jaas.module(), AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, jaas.options());
        var context = new LoginContext(
                "KafkaServer",
                null,
                _ -> {
                    throw new IOException("the keytab is unreadable or lacks the principal");
                },
                new Configuration() {
                    @Override
                    public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                        return new AppConfigurationEntry[] {entry};
                    }
                });
        context.login();
        return context.getSubject();
    }

    /// Returns a subject with a valid ticket, renewing it before it expires. Only outgoing logins need one.
    private synchronized Subject withTicket() throws LoginFailedException {
        Instant needed = Instant.now().plus(TICKET_MARGIN);
        if (subject.getPrivateCredentials(KerberosTicket.class).stream()
                .map(KerberosTicket::getEndTime)
                .noneMatch(end -> end != null && end.toInstant().isAfter(needed))) {
            try {
                subject = logIn(jaas);
            } catch (LoginException e) {
                throw new LoginFailedException("this node gets no ticket: " + e.getMessage());
            }
        }
        return subject;
    }

    private static <T> T as(Subject who, Callable<T> step) throws LoginFailedException {
        try {
            return Subject.callAs(who, step);
        } catch (CompletionException e) {
            throw new LoginFailedException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Verifier verifier() {
        return new Accepting();
    }

    @Override
    public Function<String, Prover> provers() {
        String named = jaas.options().getOrDefault("serviceName", config.get(Settings.KERBEROS_SERVICE_NAME));
        return other -> new Connecting(named.isEmpty() ? service : named, other);
    }

    private final class Accepting implements Verifier {
        private @Nullable SaslServer server;

        @Override
        public Step evaluate(byte[] message) throws LoginFailedException {
            SaslServer current = server != null
                    ? server
                    : as(subject, () -> Sasl.createSaslServer(NAME, service, host, Map.of(), Accepting::authorize));
            server = current;
            byte[] challenge =
                    as(subject, () -> Objects.requireNonNullElse(current.evaluateResponse(message), new byte[0]));
            if (!current.isComplete()) {
                return Step.asking(challenge);
            }
            String name = current.getAuthorizationID();
            Principal user = names.user(name)
                    .filter(found -> found.name().matches("[^/@]+"))
                    .orElseThrow(() -> new LoginFailedException(
                            "sasl.kerberos.principal.to.local.rules gives no simple name for " + name));
            return new Step(challenge, user, Step.NEVER);
        }

        /// Authorizes the ticket's principal, ignoring any authorization id that the client requests.
        private static void authorize(Callback[] callbacks) {
            for (Callback callback : callbacks) {
                if (callback instanceof AuthorizeCallback authorize) {
                    authorize.setAuthorized(true);
                    authorize.setAuthorizedID(authorize.getAuthenticationID());
                }
            }
        }
    }

    private final class Connecting implements Prover {
        private final String otherService;
        private final String otherHost;
        private @Nullable SaslClient client;

        Connecting(String otherService, String otherHost) {
            this.otherService = otherService;
            this.otherHost = otherHost;
        }

        @Override
        public byte @Nullable [] respond(byte @Nullable [] challenge) throws LoginFailedException {
            Subject who = withTicket();
            SaslClient current = client != null
                    ? client
                    : as(
                            who,
                            () -> Sasl.createSaslClient(
                                    new String[] {NAME}, null, otherService, otherHost, Map.of(), null));
            client = current;
            byte[] none = {};
            return current.isComplete()
                    ? null
                    : as(
                            who,
                            () -> Objects.requireNonNullElse(
                                    current.evaluateChallenge(challenge == null ? none : challenge), none));
        }
    }
}
