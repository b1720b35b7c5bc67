package io.highwater.broker.core.controller.access;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.metadata.DelegationTokenRecord;
import io.highwater.broker.protocol.metadata.RemoveDelegationTokenRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Issues, renews and expires delegation tokens. Times are epoch milliseconds. Source: KIP-48, KIP-373.
///
/// @param maxLifetimeMs how long a token can be renewed
/// @param expiryMs how long a token is valid without a renewal
/// @param random the source of token ids
public record DelegationTokenControlManager(long maxLifetimeMs, long expiryMs, RandomGenerator random) {
    /// Capacity for 10,000 typical tokens of one user. It is the same on every node, as each holds all tokens.
    public static final long MAX_BYTES = 8 * 1024 * 1024;

    /// Heap overhead of a token in bytes, excluding the names of its principals.
    private static final int TOKEN_BYTES = 400;

    private static final int PARTY_BYTES = 50;
    private static final int MAX_RENEWERS = 20;
    private static final int MAX_CHARACTERS = 1_000;

    /// @param expiresAtMs the token's expiry timestamp; -1 on error
    public record Expiry(ErrorCode error, long expiresAtMs) {
        public static Expiry refused(ErrorCode error) {
            return new Expiry(error, -1);
        }
    }

    /// Issues a token and removes expired ones. The response is empty if the requester's memory share is full.
    ///
    /// @param parties a record with the owner, the requester and the renewers, which is completed to the token
    /// @param lifetimeMs the requested lifetime; zero or less selects the maximum
    public ControllerResult<Optional<DelegationTokenRecord>> create(
            MetadataImage image, DelegationTokenRecord parties, long lifetimeMs, long nowMs) {
        var tokens = image.security().tokens().values();
        var records = new ArrayList<MetadataRecord>();
        tokens.stream()
                .filter(token -> token.expirationTimestamp() < nowMs)
                .limit(MetadataRecord.MAX_PER_BATCH - 1)
                .forEach(token -> records.add(removal(token)));
        if (!hasRoom(image, parties, nowMs)
                || parties.renewers().size() > MAX_RENEWERS
                || parties.owner().length()
                                + String.join("", parties.renewers()).length()
                        > MAX_CHARACTERS) {
            return new ControllerResult<>(records, Optional.empty());
        }
        long endMs = after(nowMs, atMost(lifetimeMs, maxLifetimeMs));
        var token = parties.tokenId(Uuid.random(random).toString())
                .issueTimestamp(nowMs)
                .maxTimestamp(endMs)
                .expirationTimestamp(Math.min(endMs, after(nowMs, expiryMs)));
        records.add(MetadataRecord.of(token));
        return new ControllerResult<>(records, Optional.of(token));
    }

    /// @param periodMs the time from now until expiry; zero or less selects the maximum
    public ControllerResult<Expiry> renew(DelegationTokenRecord token, String principal, long periodMs, long nowMs) {
        return expire(token, principal, atMost(periodMs, expiryMs), nowMs);
    }

    /// @param periodMs the time from now until expiry; a negative value removes the token
    public ControllerResult<Expiry> expire(DelegationTokenRecord token, String principal, long periodMs, long nowMs) {
        if (!token.owner().equals(principal) && !token.renewers().contains(principal)) {
            return new ControllerResult<>(List.of(), Expiry.refused(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH));
        }
        if (periodMs < 0) {
            return new ControllerResult<>(List.of(removal(token)), new Expiry(ErrorCode.NONE, nowMs));
        }
        if (token.expirationTimestamp() < nowMs) {
            return new ControllerResult<>(List.of(), Expiry.refused(ErrorCode.DELEGATION_TOKEN_EXPIRED));
        }
        var changed = new DelegationTokenRecord()
                .tokenId(token.tokenId())
                .owner(token.owner())
                .requester(token.requester())
                .renewers(token.renewers())
                .issueTimestamp(token.issueTimestamp())
                .maxTimestamp(token.maxTimestamp())
                .expirationTimestamp(Math.min(token.maxTimestamp(), after(nowMs, periodMs)));
        return new ControllerResult<>(
                List.of(MetadataRecord.of(changed)), new Expiry(ErrorCode.NONE, changed.expirationTimestamp()));
    }

    private static boolean hasRoom(MetadataImage image, DelegationTokenRecord wanted, long nowMs) {
        long used = bytes(wanted);
        long held = used;
        for (var token : image.security().tokens().values()) {
            long bytes = token.expirationTimestamp() < nowMs ? 0 : bytes(token);
            used += bytes;
            held += token.requester().equals(wanted.requester()) ? bytes : 0;
        }
        return Budget.isFair(MAX_BYTES, used, held);
    }

    public static long bytes(DelegationTokenRecord token) {
        return TOKEN_BYTES
                + Stream.concat(Stream.of(token.owner(), token.requester()), token.renewers().stream())
                        .mapToLong(party -> PARTY_BYTES + 2L * party.length())
                        .sum();
    }

    private static MetadataRecord removal(DelegationTokenRecord token) {
        return MetadataRecord.of(new RemoveDelegationTokenRecord().tokenId(token.tokenId()));
    }

    private static long atMost(long wantedMs, long longestMs) {
        return wantedMs > 0 ? Math.min(wantedMs, longestMs) : longestMs;
    }

    private static long after(long nowMs, long periodMs) {
        return nowMs + Math.min(periodMs, Long.MAX_VALUE - nowMs);
    }
}
