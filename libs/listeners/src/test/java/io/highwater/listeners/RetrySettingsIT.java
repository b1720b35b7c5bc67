package io.highwater.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;

@Tag("full")
class RetrySettingsIT extends ConfiguredListenerFixture {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aListenerHasItsOwnAttempts(boolean byId) {
        send(0, "bad");

        application(
                        _ -> {
                            throw new IllegalStateException("no good");
                        },
                        "attempts=1",
                        "backoff.delay=0",
                        "overrides.%s.attempts=30".formatted(byId ? "desk" : name))
                .run(this::startAndAwaitDeadLetter);

        assertThat(calls).hasSize(30);
    }

    @Test
    void anExceptionThatIsNotRetryableEndsTheAttemptsWheneverItComes() {
        send(0, "bad");

        application(
                        _ -> {
                            throw new IllegalStateException(calls.size() < 2 ? null : new NumberFormatException());
                        },
                        "overrides.desk.not-retryable-exceptions=java.lang.IllegalArgumentException")
                .run(this::startAndAwaitDeadLetter);

        assertThat(calls).hasSize(2);
    }

    @Test
    void anOutageExceptionUsesUpNoAttemptAndShowsInHealth() {
        send(0, "ann");
        var isDown = new AtomicBoolean(true);

        application(
                        _ -> {
                            if (isDown.get()) {
                                throw new UncheckedIOException(new ConnectException("the calendar is down"));
                            }
                        },
                        "attempts=1",
                        "overrides.desk.outage-exceptions=java.io.IOException")
                .run(context -> {
                    desk(context).start();
                    awaitThat(() -> calls.size() > 2);
                    assertThat(context.getBean(ListenersHealthIndicator.class)
                                    .health()
                                    .toString())
                            .contains("WAITING", "the calendar is down");
                    isDown.set(false);
                    awaitThat(() -> handled.contains("ann"));
                });
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 2"})
    void aRefusedConnectionIsWaitedForInOrderUnlessThatIsSwitchedOff(boolean waits, int deadLetters) {
        send(0, "ann", "bob", "cem");

        application(
                        _ -> {
                            if (calls.size() <= 2) {
                                throw new UncheckedIOException(new ConnectException());
                            }
                        },
                        "attempts=1",
                        "wait-for-other-servers=" + waits)
                .run(context -> {
                    desk(context).start();
                    awaitThat(() -> committed() == 3);
                    assertThat(deadLetterCount()).isEqualTo(deadLetters);
                });

        assertThat(handled).isEqualTo(List.of("ann", "bob", "cem").subList(deadLetters, 3));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "overrides.desk.attempts=0",
                "overrides.desk.atempts=2",
                "overrides.desk.concurrency=2",
                "concurrent-keys=0",
                "overrides.desk.concurrent-keys=-1",
                "overrides.front.desk.attempts=2",
                "outage-exceptions=no.such.Type",
                "handler-timeout=10ms"
            })
    void aWrongSettingStopsTheStartByName(String setting) {
        application(_ -> {}, setting)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("highwater.listener." + setting.substring(0, setting.indexOf('='))));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aListenerThatDoesNotExistIsNamed(CapturedOutput log) {
        application(_ -> {}, "overrides.desk.attempts=2", "overrides[front.desk].attempts=2")
                .run(_ -> assertThat(log)
                        .contains("overrides.front.desk is not used")
                        .doesNotContain("overrides.desk"));
    }

    @Test
    void environmentVariablesCanOverride() {
        var variables = new SystemEnvironmentPropertySource(
                "test-systemEnvironment",
                Map.of(
                        "HIGHWATER_LISTENER_OVERRIDES_DESK_BACKOFF_MAX_DELAY",
                        "7s",
                        "HIGHWATER_LISTENER_OVERRIDES_DESK_OUTAGE_EXCEPTIONS",
                        "java.io.IOException"));

        application(_ -> {}, "overrides.desk.not-retryable-exceptions[0]=java.lang.Error")
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addFirst(variables))
                .run(context -> {
                    var policy = context.getBean(ListenerSettings.class)
                            .retryPolicies()
                            .of(desk(context));
                    assertThat(policy.delays().max()).hasSeconds(7);
                    assertThat(policy.outages()).containsExactly(IOException.class);
                    assertThat(policy.notRetryable()).containsExactly(Error.class);
                });
    }

    private void startAndAwaitDeadLetter(ApplicationContext context) {
        desk(context).start();
        awaitThat(() -> deadLetterCount() == 1);
    }
}
