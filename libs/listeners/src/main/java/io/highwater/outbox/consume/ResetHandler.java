package io.highwater.outbox.consume;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Declares that the typed listeners of this bean build a read model, and marks the method that clears its state.
/// [A replay][ReadModels#replay] calls it once, in a transaction during which no instance handles a message.
///
/// ```java
/// @KafkaListener(groupId = "loan-counts", topics = "loans")
/// void on(BookLent loan) { … }
///
/// @ResetHandler
/// void clear() {
///     counts.deleteAllInBatch();
/// }
/// ```
///
/// A replay calls the handlers again for each message. It leaves out what they have appended to the outbox before,
/// but repeats all else, so they must not send mail or take money. The method takes no parameters, and must end within
/// `highwater.listener.handler-timeout`. If it throws, nothing is cleared.
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface ResetHandler {
    /// The read model's consumer group. It is needed only if the bean's listeners have several groups. Supports
    /// property placeholders.
    String groupId() default "";
}
