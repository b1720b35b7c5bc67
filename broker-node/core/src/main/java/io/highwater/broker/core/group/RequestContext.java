package io.highwater.broker.core.group;

import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.core.limit.Budget;

/// The context that the group coordinator needs in addition to a request's fields.
///
/// @param token the host's id for the pending request; each token gets exactly one response
/// @param version the API version of the request
/// @param clientId the `client.id`, which becomes part of generated member ids
/// @param clientHost the client's address as tools show it, for example `/127.0.0.1`
/// @param user the user that owns the group if the request creates one
public record RequestContext(long token, short version, String clientId, String clientHost, String user)
        implements Caller {
    /// Creates the context of an unauthenticated client.
    public RequestContext(long token, short version, String clientId, String clientHost) {
        this(token, version, clientId, clientHost, Budget.ANONYMOUS);
    }
}
