package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.core.raft.Voter;
import io.highwater.broker.core.raft.VoterChange;
import io.highwater.broker.protocol.message.AddRaftVoterRequest;
import io.highwater.broker.protocol.message.AddRaftVoterResponse;
import io.highwater.broker.protocol.message.RemoveRaftVoterRequest;
import io.highwater.broker.protocol.message.RemoveRaftVoterResponse;
import io.highwater.broker.protocol.message.UpdateRaftVoterRequest;
import io.highwater.broker.protocol.message.UpdateRaftVoterResponse;
import java.util.concurrent.CompletionStage;

/// Adds and removes voters for `kafka-metadata-quorum` (KIP-853). Responds once the change is committed.
public record QuorumChanges(Quorum quorum) {
    /// Promotes an observer, which must already follow the metadata log, to a voter.
    public CompletionStage<AddRaftVoterResponse> add(AddRaftVoterRequest request) {
        var voter = new Voter(
                new ReplicaKey(request.voterId(), request.voterDirectoryId()),
                request.listeners().stream()
                        .map(listener -> new Voter.Endpoint(listener.name(), listener.host(), listener.port()))
                        .toList());
        return quorum.change(new VoterChange.Add(voter))
                .thenApply(outcome -> new AddRaftVoterResponse()
                        .errorCode(outcome.error().code())
                        .errorMessage(outcome.message()));
    }

    /// Updates a voter's endpoints.
    public CompletionStage<UpdateRaftVoterResponse> update(UpdateRaftVoterRequest request) {
        var voter = new Voter(
                new ReplicaKey(request.voterId(), request.voterDirectoryId()),
                request.listeners().stream()
                        .map(listener -> new Voter.Endpoint(listener.name(), listener.host(), listener.port()))
                        .toList());
        return quorum.change(new VoterChange.Update(voter))
                .thenApply(outcome ->
                        new UpdateRaftVoterResponse().errorCode(outcome.error().code()));
    }

    /// Demotes a voter to an observer.
    public CompletionStage<RemoveRaftVoterResponse> remove(RemoveRaftVoterRequest request) {
        var voter = new ReplicaKey(request.voterId(), request.voterDirectoryId());
        return quorum.change(new VoterChange.Remove(voter))
                .thenApply(outcome -> new RemoveRaftVoterResponse()
                        .errorCode(outcome.error().code())
                        .errorMessage(outcome.message()));
    }
}
