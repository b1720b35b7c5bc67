package io.highwater.kafka.internal;

import java.net.UnknownHostException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/// Converts a Kafka client exception into a message that names the remedy.
public final class Complaint {
    private Complaint() {}

    /// @param thrown the client's exception, which is unwrapped first
    /// @param cluster the cluster's address, for the message
    /// @param protocol the `security.protocol` that was tried
    public static String of(Throwable thrown, String cluster, String protocol) {
        Throwable cause = telling(thrown);
        return switch (cause) {
            case SaslAuthenticationException e ->
                "the cluster at %s refuses the user (%s). Check HIGHWATER_KAFKA_USERNAME, HIGHWATER_KAFKA_PASSWORD and HIGHWATER_KAFKA_SASL_MECHANISM"
                        .formatted(cluster, e.getMessage());
            case UnsupportedSaslMechanismException e ->
                "the cluster at %s does not support this SASL mechanism (%s). Set HIGHWATER_KAFKA_SASL_MECHANISM to one that it names"
                        .formatted(cluster, e.getMessage());
            case IllegalSaslStateException e ->
                "the cluster at %s does not expect a login on this port (%s). Use the port of its SASL listener, or set HIGHWATER_KAFKA_SECURITY_PROTOCOL to PLAINTEXT or SSL"
                        .formatted(cluster, e.getMessage());
            case SslAuthenticationException e ->
                "TLS with the cluster at %s fails (%s). Check HIGHWATER_KAFKA_SSL_TRUSTSTORE_LOCATION, and HIGHWATER_KAFKA_SSL_KEYSTORE_LOCATION if it requires a client certificate"
                        .formatted(cluster, root(e).getMessage());
            case TopicAuthorizationException e ->
                "the cluster at %s forbids this user the topics %s. Grant READ, WRITE and CREATE on them, or create them beforehand"
                        .formatted(cluster, e.unauthorizedTopics().isEmpty() ? e.getMessage() : e.unauthorizedTopics());
            case GroupAuthorizationException e ->
                "the cluster at %s forbids this user the consumer group %s. Grant READ on it"
                        .formatted(cluster, e.groupId());
            case ClusterAuthorizationException e ->
                "the cluster at %s forbids this user to create topics or to write idempotently (%s). Grant CREATE and IDEMPOTENT_WRITE on the cluster, or create the topics beforehand"
                        .formatted(cluster, e.getMessage());
            case AuthorizationException e ->
                "the cluster at %s denies this user an operation that the platform needs (%s)"
                        .formatted(cluster, e.getMessage());
            case InvalidReplicationFactorException e ->
                "the cluster at %s cannot create topics: %s Set HIGHWATER_TOPICS_REPLICATION_FACTOR to the number of its nodes, or start more nodes"
                        .formatted(cluster, e.getMessage());
            case PolicyViolationException e ->
                "a policy of the cluster at %s forbids these topics (%s). Create them beforehand as the policy requires, or set HIGHWATER_TOPICS_PARTITIONS and HIGHWATER_TOPICS_REPLICATION_FACTOR"
                        .formatted(cluster, e.getMessage());
            case UnsupportedVersionException e ->
                "the cluster at %s is too old for this client (%s). The platform needs Apache Kafka 2.4 or newer; the client's version and older brokers are named in docs/running-on-kafka.md"
                        .formatted(cluster, e.getMessage());
            case TimeoutException e
            when protocol.equals("PLAINTEXT") ->
                "the cluster at %s does not answer (%s). If it wants TLS or a login, set HIGHWATER_KAFKA_SECURITY_PROTOCOL to SSL, SASL_SSL or SASL_PLAINTEXT"
                        .formatted(cluster, e.getMessage());
            case TimeoutException e ->
                "the cluster at %s does not answer with %s (%s). If that port uses another security protocol, change HIGHWATER_KAFKA_SECURITY_PROTOCOL or the port"
                        .formatted(cluster, protocol, e.getMessage());
            case UnknownHostException e -> "no such host: %s".formatted(e.getMessage());
            default -> "the cluster at %s cannot be used: %s".formatted(cluster, wholeStory(cause));
        };
    }

    /// Unwraps the `ExecutionException` of a future and the `KafkaException` of a failed client constructor.
    private static Throwable telling(Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null
                && (cause instanceof ExecutionException || cause.getClass() == KafkaException.class)) {
            cause = cause.getCause();
        }
        // Prefer an authorization failure to the timeout that wraps it.
        return cause instanceof TimeoutException && cause.getCause() instanceof AuthorizationException better
                ? better
                : cause;
    }

    private static Throwable root(Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /// Describes an exception with its class and root cause, because some messages are vague or only a name.
    private static String wholeStory(Throwable cause) {
        String story = "%s: %s".formatted(cause.getClass().getSimpleName(), cause.getMessage());
        return cause.getCause() == null ? story : "%s (%s)".formatted(story, root(cause));
    }
}
