package io.highwater.broker.server.security.tls;

import io.highwater.broker.server.config.InvalidConfigurationException;
import io.highwater.broker.server.config.ListenerConfig;
import io.highwater.broker.server.security.Principal;
import io.highwater.broker.server.security.PrincipalMapper;
import io.highwater.broker.settings.Settings;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The TLS configuration of one listener, for inbound connections and for connections to that listener on other nodes.
/// A reload affects only new connections, and unusable stores never replace the current ones.
///
/// Thread-safety: any thread. The constructor, [#refresh] and [#problem] read files.
public final class Tls {
    private static final Logger LOG = LoggerFactory.getLogger(Tls.class);

    private final ListenerConfig config;
    private final boolean isBetweenNodes;
    private final PrincipalMapper names;
    private volatile TlsContexts contexts;
    private Object version;
    private String lastProblem = "";

    /// @param accepts whether this node binds the listener, and therefore needs a key
    /// @param isBetweenNodes whether nodes use the listener, so its trust store must keep accepting its certificate
    /// @throws InvalidConfigurationException if the settings or the stores are unusable
    public Tls(ListenerConfig config, boolean accepts, boolean isBetweenNodes) {
        this.config = config;
        this.isBetweenNodes = isBetweenNodes;
        try {
            this.names = PrincipalMapper.forCertificates(config.get(Settings.SSL_PRINCIPAL_MAPPING_RULES));
        } catch (IllegalArgumentException e) {
            throw config.unusable("ssl.principal.mapping.rules: " + e.getMessage());
        }
        this.version = new Stores(config).version();
        this.contexts = TlsContexts.load(config);
        if (accepts && contexts.identities().isEmpty()) {
            throw config.unusable("%s needs ssl.keystore.location or ssl.keystore.key".formatted(config.protocol()));
        }
        announce();
    }

    private void announce() {
        for (Identity identity : contexts.identities()) {
            LOG.info(
                    "{} has the certificate of {}; TLS by {}",
                    config,
                    identity,
                    Objects.requireNonNullElse(contexts.server(), contexts.client()) instanceof JdkSslContext
                            ? "the JVM"
                            : OpenSsl.versionString());
            identity.outdated()
                    .or(() -> identity.untrusted(contexts.trust()))
                    .ifPresent(doubt -> LOG.warn("{}: {}", config, doubt));
        }
    }

    /// Returns the certificates in use: the node's own chains, and those of a configured trust store.
    public List<X509Certificate> certificates() {
        TlsContexts current = contexts;
        boolean hasTrustStore = !config.get(Settings.SSL_TRUSTSTORE_LOCATION).isEmpty()
                || !config.get(Settings.SSL_TRUSTSTORE_CERTIFICATES).isEmpty();
        return Stream.concat(
                        current.identities().stream().flatMap(identity -> identity.chain().stream()),
                        hasTrustStore ? Arrays.stream(current.trust().getAcceptedIssuers()) : Stream.empty())
                .distinct()
                .toList();
    }

    /// Creates the TLS handler for an inbound connection.
    public SslHandler accept(ByteBufAllocator allocator) {
        return withTimeout(Objects.requireNonNull(contexts.server()).newHandler(allocator));
    }

    /// Creates the TLS handler for a connection to another node; `host` is the name to verify in its certificate.
    public SslHandler connect(ByteBufAllocator allocator, String host, int port) {
        return withTimeout(contexts.client().newHandler(allocator, host, port));
    }

    private SslHandler withTimeout(SslHandler handler) {
        handler.setHandshakeTimeoutMillis(config.get(Settings.LOGIN_TIMEOUT_MS));
        return handler;
    }

    /// Returns the principal of the client's certificate; anonymous without one, or on a SASL listener.
    ///
    /// @throws SSLException if no mapping rule applies
    public Principal principal(SSLSession session) throws SSLException {
        if (config.protocol().usesSasl()) {
            return Principal.ANONYMOUS;
        }
        try {
            String subject = session.getPeerPrincipal().getName();
            return names.user(subject)
                    .orElseThrow(
                            () -> new SSLException("no rule of ssl.principal.mapping.rules applies to " + subject));
        } catch (SSLPeerUnverifiedException _) {
            return Principal.ANONYMOUS;
        }
    }

    /// Reloads the key store and trust store if a file or a setting has changed.
    ///
    /// @param dynamic this broker's dynamic configs
    public synchronized void refresh(Map<String, String> dynamic) {
        ListenerConfig now = config.with(dynamic);
        Object seen = new Stores(now).version();
        if (seen.equals(version)) {
            return;
        }
        try {
            contexts = successor(now);
            version = seen;
            lastProblem = "";
            announce();
        } catch (InvalidConfigurationException e) {
            // The next refresh retries, because a certificate may become valid without a change to its file.
            if (!e.problems().getFirst().equals(lastProblem)) {
                lastProblem = e.problems().getFirst();
                LOG.warn("{}; the former certificates stay in use", lastProblem);
            }
        }
    }

    /// Returns the reason why [#refresh] would reject these settings, if any.
    public synchronized Optional<String> problem(Map<String, String> dynamic) {
        try {
            ListenerConfig wanted = config.with(dynamic);
            if (!new Stores(wanted).version().equals(version)) {
                successor(wanted);
            }
            return Optional.empty();
        } catch (InvalidConfigurationException e) {
            return Optional.of(e.problems().getFirst());
        }
    }

    private TlsContexts successor(ListenerConfig wanted) {
        TlsContexts current = contexts;
        TlsContexts next = TlsContexts.load(wanted);
        if (next.identities().isEmpty() != current.identities().isEmpty()) {
            throw config.unusable("a key store cannot be added or removed while the node runs");
        }
        for (Identity old : current.identities()) {
            Identity renewed = next.identities().stream()
                    .filter(candidate -> candidate.subject().equals(old.subject()))
                    .findFirst()
                    .orElse(next.identities().getFirst());
            Optional<String> problem = renamed(old, renewed)
                    .or(renewed::outdated)
                    .or(() -> renewed.untrusted(next.trust())
                            .filter(_ -> (isBetweenNodes || !renewed.chain().equals(old.chain()))
                                    && old.untrusted(current.trust()).isEmpty()));
            if (problem.isPresent()) {
                throw config.unusable(problem.get());
            }
        }
        return next;
    }

    private Optional<String> renamed(Identity old, Identity renewed) {
        if (!config.get(Settings.SSL_ALLOW_DN_CHANGES) && !renewed.subject().equals(old.subject())) {
            return Optional.of("the new certificate is for %s, not for %s; ssl.allow.dn.changes allows that"
                    .formatted(renewed.subject(), old.subject()));
        }
        return config.get(Settings.SSL_ALLOW_SAN_CHANGES)
                        || renewed.alternativeNames().containsAll(old.alternativeNames())
                ? Optional.empty()
                : Optional.of("the new certificate lacks some of the names %s; ssl.allow.san.changes allows that"
                        .formatted(old.alternativeNames()));
    }
}
