package io.highwater.listeners.internal.client;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;

/// Creates the consumers of typed listeners, for either [GroupProtocol].
public final class TypedConsumerFactory extends DefaultKafkaConsumerFactory<byte[], byte[]> {
    private final GroupProtocol protocol;
    private final boolean negotiates;

    /// @param negotiates whether to negotiate the group protocol; if false, the settings stay unchanged
    TypedConsumerFactory(Map<String, Object> settings, GroupProtocol protocol, boolean negotiates) {
        super(settings);
        this.protocol = protocol;
        this.negotiates = negotiates;
    }

    @Override
    protected Consumer<byte[], byte[]> createRawConsumer(Map<String, Object> given) {
        var settings = negotiates ? protocol.negotiate(given) : given;
        return GroupProtocol.isConsumer(settings) ? new Member(settings) : super.createRawConsumer(settings);
    }

    /// Signals that the consumer has lost its membership for good. Only a new consumer can rejoin the group.
    public static final class MembershipEndedException extends KafkaException {
        private static final long serialVersionUID = 1;

        private MembershipEndedException(ApiException cause) {
            super("the consumer is no longer in its group: " + cause.getMessage(), cause);
        }
    }

    /// A consumer that fails every poll after a fatal heartbeat error. Under the consumer protocol, Kafka's client
    /// throws that error only once, and then returns empty polls forever.
    private final class Member extends ExtendedKafkaConsumer {
        private final Map<String, Object> settings;
        private @Nullable ApiException fatal;

        Member(Map<String, Object> settings) {
            super(settings);
            this.settings = settings;
        }

        @Override
        public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            if (fatal != null) {
                throw new MembershipEndedException(fatal);
            }
            try {
                return super.poll(timeout);
            } catch (RetriableException e) {
                throw e;
            } catch (ApiException e) {
                fatal = e;
                protocol.failed(settings, e);
                throw new MembershipEndedException(e);
            }
        }
    }
}
