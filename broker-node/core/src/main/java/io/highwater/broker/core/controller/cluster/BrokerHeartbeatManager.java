package io.highwater.broker.core.controller.cluster;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/// Tracks the sessions of the brokers that the active controller considers alive. The caller passes in the time, in
/// milliseconds of a monotonic clock.
///
/// ```
/// begin ──▶ expected ─────────────silent for the session timeout───┐
///              │ heartbeat                                         ▼
///              ▼  ┌────────────────silent for the session timeout──▶ expired
///            alive                                                 ▲
///              │ ▲ heartbeat                                       │
///   disconnect ▼ │                                                 │
///        disconnected ─────────────silent for the grace period─────┘
/// ```
///
/// A broker whose recent heartbeats were punctual is fenced after half the session timeout. A broker on an overloaded
/// machine is fenced only after the full timeout.
///
/// A controller that was suspended or starved of CPU must not expire sessions whose heartbeats it could not receive. If
/// [#expired] is called late, each due session is therefore extended once, by about that delay.
public final class BrokerHeartbeatManager {
    /// A broker counts as dead, rather than slow, after this multiple of its longest recent heartbeat gap.
    private static final int TIMES_SLOWER = 3;
    /// Decay divisor: each heartbeat reduces the remembered longest gap by `1 / FORGOTTEN`.
    private static final int FORGOTTEN = 32;

    /// The session length of the co-located broker. It is long because each renewal wakes an idle node.
    private static final long KEPT_MS = 3_600_000;

    private final long timeoutMs;
    private final long graceMs;
    private final Map<Integer, Session> sessions = new HashMap<>();

    /// @param isExcusable whether the session is extended if the controller checks it late
    /// @param heardMs the time of the last heartbeat, or when the controller began to expect one
    /// @param pauseMs the longest recent gap between two heartbeats
    private record Session(long deadlineMs, State state, boolean isExcusable, long heardMs, long pauseMs) {
        Session until(long deadlineMs, State state, boolean isExcusable) {
            return new Session(deadlineMs, state, isExcusable, heardMs, pauseMs);
        }
    }

    private enum State {
        EXPECTED,
        ALIVE,
        DISCONNECTED
    }

    /// @param timeoutMs the time without a heartbeat after which any session expires
    /// @param graceMs the time after a lost connection within which a heartbeat must arrive
    public BrokerHeartbeatManager(long timeoutMs, long graceMs) {
        this.timeoutMs = timeoutMs;
        this.graceMs = graceMs;
    }

    /// Discards all sessions and starts new ones for these brokers.
    public void begin(Collection<Integer> brokers, long nowMs) {
        sessions.clear();
        brokers.forEach(broker -> expect(broker, nowMs));
    }

    /// Starts a session that gives the broker the full timeout to send a heartbeat.
    public void expect(int broker, long nowMs) {
        sessions.put(broker, unknown(State.EXPECTED, nowMs));
    }

    /// Records a heartbeat.
    void heard(int broker, long nowMs) {
        var session = sessions.get(broker);
        if (session == null || session.state() == State.EXPECTED) {
            sessions.put(broker, unknown(State.ALIVE, nowMs));
        } else {
            sessions.put(broker, heardAgain(session, nowMs));
        }
    }

    private Session unknown(State state, long nowMs) {
        return new Session(nowMs + timeoutMs, state, true, nowMs, timeoutMs / TIMES_SLOWER);
    }

    private Session heardAgain(Session session, long nowMs) {
        var lately = session.pauseMs() - session.pauseMs() / FORGOTTEN;
        var pauseMs = Math.clamp(nowMs - session.heardMs(), lately, timeoutMs / TIMES_SLOWER);
        var sessionMs = Math.max(TIMES_SLOWER * pauseMs, timeoutMs / 2);
        return new Session(nowMs + sessionMs, State.ALIVE, true, nowMs, pauseMs);
    }

    /// Shortens the broker's session to the grace period, after its connection to the controller was lost.
    public void disconnected(int broker, long nowMs) {
        sessions.computeIfPresent(
                broker,
                (_, session) -> session.until(
                        Math.min(session.deadlineMs(), nowMs + graceMs), State.DISCONNECTED, session.isExcusable()));
    }

    /// Extends the session of the broker on this node, whose heartbeats may be queued behind other work.
    public void keep(int broker, long nowMs) {
        sessions.computeIfPresent(broker, (_, session) -> session.until(nowMs + KEPT_MS, session.state(), true));
    }

    void end(int broker) {
        sessions.remove(broker);
    }

    /// Whether the broker has sent a heartbeat and has not disconnected since.
    boolean isAlive(int broker) {
        var session = sessions.get(broker);
        return session != null && session.state() == State.ALIVE;
    }

    /// Returns the earliest session deadline, or empty if there are no sessions.
    public OptionalLong nextDeadlineMs() {
        return sessions.values().stream().mapToLong(Session::deadlineMs).min();
    }

    /// Removes the expired sessions and returns their broker ids.
    public List<Integer> expired(long nowMs) {
        var due = sessions.entrySet().stream()
                .filter(session -> session.getValue().deadlineMs() <= nowMs)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        var excused = due.stream().filter(broker -> excuse(broker, nowMs)).toList();
        var expired = due.stream().filter(broker -> !excused.contains(broker)).toList();
        expired.forEach(sessions::remove);
        return expired;
    }

    private boolean excuse(int broker, long nowMs) {
        var session = sessions.get(broker);
        if (session == null || !session.isExcusable() || nowMs - session.deadlineMs() <= graceMs) {
            return false;
        }
        var lateMs = nowMs - session.deadlineMs();
        var moreMs = session.state() == State.DISCONNECTED ? graceMs : Math.min(lateMs, timeoutMs);
        sessions.put(broker, session.until(nowMs + moreMs, session.state(), false));
        return true;
    }
}
