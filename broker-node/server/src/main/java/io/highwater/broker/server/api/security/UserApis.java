package io.highwater.broker.server.api.security;

import io.highwater.broker.core.controller.access.AclControlManager;
import io.highwater.broker.core.controller.access.ScramControlManager;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.AlterUserScramCredentialsRequest;
import io.highwater.broker.protocol.message.CreateAclsRequest;
import io.highwater.broker.protocol.message.CreateAclsResponse;
import io.highwater.broker.protocol.message.DeleteAclsRequest;
import io.highwater.broker.protocol.message.DeleteAclsResponse;
import io.highwater.broker.protocol.message.DescribeAclsRequest;
import io.highwater.broker.protocol.message.DescribeAclsResponse;
import io.highwater.broker.protocol.message.DescribeUserScramCredentialsRequest;
import io.highwater.broker.protocol.message.SaslAuthenticateResponse;
import io.highwater.broker.protocol.message.SaslHandshakeResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.DecisionHandler;
import io.highwater.broker.server.api.DiskFullResponses;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.api.ImageHandler;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.controller.QuorumController;
import io.highwater.broker.server.security.AddressRange;
import io.highwater.broker.server.security.sasl.ScramHash;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Handlers of the ACL and SCRAM credential APIs, and of SASL requests outside an authentication exchange.
public record UserApis(QuorumController host, MetadataCache metadata, RandomGenerator random) {
    private static final Api<DescribeAclsRequest, DescribeAclsResponse> DESCRIBE_ACLS =
            Api.of(ApiKey.DESCRIBE_ACLS, 1, 3, DescribeAclsRequest::read);
    private static final Api<CreateAclsRequest, CreateAclsResponse> CREATE_ACLS =
            Api.of(ApiKey.CREATE_ACLS, 1, 3, CreateAclsRequest::read);
    private static final Api<DeleteAclsRequest, DeleteAclsResponse> DELETE_ACLS =
            Api.of(ApiKey.DELETE_ACLS, 1, 3, DeleteAclsRequest::read);
    private static final String NO_AUTHORIZER = "This broker has no authorizer: every client may do everything.";

    public List<Handler<?, ?>> handlers(boolean hasAuthorizer) {
        return Stream.concat(logins().stream(), (hasAuthorizer ? acls() : noAcls()).stream())
                .toList();
    }

    private List<Handler<?, ?>> logins() {
        var scram = new ScramControlManager(user -> ScramHash.credential(user));
        return List.of(
                new ImageHandler<>(
                        SaslServerAuthenticator.HANDSHAKE,
                        metadata,
                        (_, call, _) -> new SaslHandshakeResponse().errorCode(call.code(ErrorCode.ILLEGAL_SASL_STATE))),
                new ImageHandler<>(
                        SaslServerAuthenticator.AUTHENTICATE,
                        metadata,
                        (_, call, _) -> new SaslAuthenticateResponse()
                                .errorCode(call.code(ErrorCode.ILLEGAL_SASL_STATE))
                                .errorMessage("SaslAuthenticate request received after successful authentication")),
                new ImageHandler<>(
                        Api.of(ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS, 0, 0, DescribeUserScramCredentialsRequest::read),
                        metadata,
                        (image, _, request) -> ScramControlManager.describe(image, request)),
                new DecisionHandler<>(
                        Api.of(ApiKey.ALTER_USER_SCRAM_CREDENTIALS, 0, 0, AlterUserScramCredentialsRequest::read),
                        host,
                        (image, _, request) -> scram.alter(image, request),
                        DiskFullResponses::alterCredentials));
    }

    private List<Handler<?, ?>> acls() {
        var acls = new AclControlManager(text -> AddressRange.parse(text).isPresent(), random);
        return List.of(
                new ImageHandler<>(
                        DESCRIBE_ACLS,
                        metadata,
                        (image, call, request) -> AclControlManager.describe(image, call.namespace(), request)),
                new DecisionHandler<>(
                        CREATE_ACLS,
                        host,
                        (image, call, request) -> acls.create(image, call.namespace(), request),
                        DiskFullResponses::createAcls),
                new DecisionHandler<>(
                        DELETE_ACLS,
                        host,
                        (image, call, request) -> AclControlManager.delete(image, call.namespace(), request),
                        DiskFullResponses::deleteAcls));
    }

    private List<Handler<?, ?>> noAcls() {
        return List.of(
                new ImageHandler<>(
                        DESCRIBE_ACLS,
                        metadata,
                        (_, call, _) -> new DescribeAclsResponse()
                                .errorCode(disabled(call).code())
                                .errorMessage(NO_AUTHORIZER)),
                new ImageHandler<>(
                        CREATE_ACLS,
                        metadata,
                        (_, call, request) -> disabled(call).of(request)),
                new ImageHandler<>(
                        DELETE_ACLS,
                        metadata,
                        (_, call, request) -> disabled(call).of(request)));
    }

    private static AuthorizationErrors disabled(Call call) {
        return new AuthorizationErrors(call.code(ErrorCode.SECURITY_DISABLED), NO_AUTHORIZER);
    }
}
