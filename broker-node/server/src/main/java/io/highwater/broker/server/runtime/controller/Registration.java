package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Registers this process with the cluster in one controller operation, which bootstraps a new cluster, registers the
/// broker and unfences it. Its commit opens the partitions.
public final class Registration {

    private final Controller controller;
    private final BrokerRegistrationRequest request;

    /// An advertised listener address.
    public record Address(String listener, String host, int port, short securityProtocol) {
        /// Creates a `PLAINTEXT` address.
        public Address(String listener, String host, int port) {
            this(listener, host, port, (short) 0);
        }
    }

    public Registration(
            Controller controller,
            int nodeId,
            @Nullable String rack,
            LogManager storage,
            List<Address> addresses,
            SecureRandom random) {
        this.controller = controller;
        this.request = new BrokerRegistrationRequest()
                .brokerId(nodeId)
                .clusterId(storage.directories().clusterId())
                .incarnationId(Uuid.random(random))
                .rack(rack)
                .previousBrokerEpoch(storage.formerBrokerEpoch())
                .logDirs(new ArrayList<>(storage.directories().ids()))
                .features(Features.ofRegistration());
        addresses.forEach(address -> request.listeners()
                .add(new BrokerRegistrationRequest.Listener()
                        .name(address.listener())
                        .host(address.host())
                        .port(address.port())
                        .securityProtocol(address.securityProtocol())));
    }

    /// Returns the request to send if the controller is on another node.
    public BrokerRegistrationRequest request() {
        return request;
    }

    /// Builds the operation's records. Its response is the broker epoch.
    ///
    /// @param brokerEpoch the offset of the next record in the metadata log
    ControllerResult<Long> decide(MetadataImage image, long brokerEpoch) {
        var records = new ArrayList<MetadataRecord>();
        if (image.features().isEmpty()) {
            records.addAll(controller.bootstrap());
        }
        long epoch = brokerEpoch + records.size();
        var entered = controller.enterBroker(image.apply(records), request, epoch);
        ErrorCode error = ErrorCode.of(entered.response().errorCode());
        if (error != ErrorCode.NONE) {
            throw new IllegalStateException("the controller did not accept this node: " + error);
        }
        records.addAll(entered.records());
        return new ControllerResult<>(records, epoch);
    }
}
