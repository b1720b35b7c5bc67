package io.highwater.saga.internal.execution;

import io.highwater.outbox.LogText;
import io.highwater.saga.engine.Leg;
import io.highwater.saga.engine.SagaState.StepState;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.engine.internal.ElementName;
import io.highwater.saga.engine.internal.ElementRange;
import io.highwater.saga.store.StoredSaga;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.event.Level;

/// Writes a saga's timeline to the log, one line for each entry.
///
/// @param withBusinessKey whether each message ends with the saga's type and business key
public record TimelineLogger(boolean withBusinessKey) {
    private static final Logger LOG = LoggerFactory.getLogger(TimelineLogger.class);

    void log(StoredSaga saga, TimelineEntry entry) {
        var line = LOG.atLevel(level(entry.what()));
        // Spring Boot's structured logging drops a line that has a duplicate key.
        if (MDC.get("sagaId") == null) {
            line = line.addKeyValue("sagaId", saga.id());
        }
        line.log(() -> message(saga, entry));
    }

    /// Logs an exception at once, because the same failure may prevent the commit.
    void thrown(StoredSaga saga, Throwable cause) {
        LOG.atWarn().setCause(cause).log("a function of the definition threw for saga {}", saga.id());
    }

    String message(StoredSaga saga, TimelineEntry entry) {
        var whose = withBusinessKey ? " (%s %s)".formatted(saga.type(), saga.businessKey()) : "";
        return LogText.of(sentence(saga, entry) + whose);
    }

    private static String sentence(StoredSaga saga, TimelineEntry entry) {
        var step = entry.step();
        var detail = entry.detail().isEmpty() ? "" : ": " + entry.detail();
        return switch (entry.what()) {
            case STARTED -> saga.type() + " saga started";
            case START_IGNORED -> "start ignored" + detail;
            case COMMAND_SENT -> command(saga, entry);
            case COMMAND_SENT_AGAIN -> command(saga, entry) + " again";
            case COMMAND_HELD -> command(saga, entry) + " is held until the saga is resumed";
            case COMMAND_QUEUED -> step + " waits " + entry.detail();
            case STEP_SUCCEEDED -> step + " succeeded" + detail;
            case STEP_REFUSED -> step + " refused" + detail;
            case STEP_COMPENSATED -> step + " compensated" + detail;
            case ANSWER_IGNORED -> "reply ignored" + detail;
            case ANSWER_OVERDUE -> step + " timed out" + detail;
            case EXPIRED -> "expired at " + step + detail;
            case CANCEL_ACCEPTED -> "cancellation accepted" + detail;
            case CANCEL_IGNORED -> "cancellation ignored" + detail;
            case TURNED_BACK -> "turning back" + detail;
            case OPERATOR_NEEDED -> "operator needed for " + step + detail;
            case OPERATOR_RETRIED -> step + " retried by " + entry.actor() + detail;
            case OPERATOR_COMPENSATED -> "cancelled by " + entry.actor() + detail;
            case OPERATOR_SKIPPED -> step + " skipped by " + entry.actor() + detail;
            case OPERATOR_SIGNALLED -> "signalled by " + entry.actor() + detail;
            case OPERATOR_RESOLVED -> (step + " resolved by ").stripLeading() + entry.actor() + detail;
            case REBUILT -> "rebuilt from the log by " + entry.actor() + detail;
            case SUSPENDED -> "suspended by " + entry.actor() + detail;
            case RESUMED -> "resumed by " + entry.actor() + detail;
            case DATA_CHANGED -> "data changed by " + entry.detail();
            case STEP_OMITTED -> numbered(saga, step) + " omitted" + detail;
            case WAIT_BEGAN -> numbered(saga, step) + " waits " + entry.detail();
            case WAIT_ENDED -> step + " ended" + detail;
            case MESSAGE_KEPT -> entry.detail() + " came early, and is kept for " + step;
            case CODE_RAN -> command(saga, entry) + " (local)";
            case CODE_FAILED -> step + " failed" + detail;
            case COMPLETED -> "completed after " + age(saga, entry);
            case REJECTED -> "rejected after " + age(saga, entry) + detail;
        };
    }

    /// Describes an entry about a command or local step, whose `detail` is the name of its leg.
    private static String command(StoredSaga saga, TimelineEntry entry) {
        return switch (Leg.valueOf(entry.detail())) {
            case ACTION -> numbered(saga, entry.step());
            case COMPENSATION -> "compensating " + entry.step();
            case REJECTION -> "sending the rejection";
        };
    }

    private static String numbered(StoredSaga saga, String step) {
        var steps = saga.state().steps().stream()
                .map(StepState::name)
                .filter(name -> ElementRange.parse(name).isEmpty())
                .toList();
        var owner = steps.contains(step)
                ? step
                : ElementName.parse(step).map(ElementName::step).orElse(step);
        return "step %s/%s %s".formatted(steps.indexOf(owner) + 1, steps.size(), step);
    }

    private static String age(StoredSaga saga, TimelineEntry entry) {
        var age = Duration.between(saga.state().startedAt(), entry.at());
        return age.toSeconds() < 10 ? age.toMillis() + " ms" : age.toSeconds() + " s";
    }

    private static Level level(TimelineEntry.What what) {
        return switch (what) {
            case OPERATOR_NEEDED -> Level.ERROR;
            case ANSWER_OVERDUE, EXPIRED, CODE_FAILED -> Level.WARN;
            // These entries change nothing, or are implied by the next log line.
            case START_IGNORED, ANSWER_IGNORED, STEP_SUCCEEDED, STEP_REFUSED, STEP_COMPENSATED -> Level.DEBUG;
            default -> Level.INFO;
        };
    }
}
