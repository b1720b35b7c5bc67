package io.highwater.outbox.consume.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apache.kafka.common.serialization.Deserializer;

/// Turns a `@KafkaListener` into a typed listener for records that need not be CloudEvents. The method's parameter
/// determines the payload class, which needs no annotation and may be generic.
///
/// ```java
/// @KafkaListener(groupId = "billing", topics = "visits")
/// @RecordMapping(idHeader = "event-id")
/// void on(Visit visit) { … }
/// ```
///
/// The inbox needs an id for each record. Without [#idHeader] and [#idField], the id is derived from the record's
/// position. A CloudEvent uses its own id instead of the position, and also if it lacks the header or field.
///
/// On a class, the annotation applies to all its listeners. An invalid combination fails the application's startup.
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface RecordMapping {
    /// The preset for the producer of the records. The other attributes take precedence over it.
    Preset value() default Preset.NONE;

    /// The header that holds an id that is unique within the topic. Supports property placeholders.
    String idHeader() default "";

    /// The payload field that holds an id that is unique within the topic, such as `meta.eventId`. Use its name in
    /// the JSON, or the property name in the deserialized object. Supports property placeholders.
    String idField() default "";

    /// The header that holds a record's type, for a topic with several types. For JSON it defaults to spring-kafka's
    /// `__TypeId__`. Supports property placeholders.
    String typeHeader() default "";

    /// The types that a listener with one method takes, exactly as records name them. It skips all others. By default
    /// the type is the class's `@MessageType`, or else its simple name.
    String[] types() default {};

    /// The deserializer for values that replaces JSON decoding. As in Kafka, it is instantiated and configured with
    /// the listener's consumer properties. It is closed with the application. Only one thread calls it at a time.
    @SuppressWarnings("rawtypes") // The literal of a generic class is raw.
    Class<? extends Deserializer> deserializer() default Deserializer.class;

    /// The name of a `Deserializer` bean to use instead of [#deserializer]. It is neither configured nor closed.
    String deserializerBean() default "";

    /// The conventions of a known producer.
    enum Preset {
        NONE,
        /// Debezium's outbox event router. The id is in the header `id`, and the type in `eventType` or `type`.
        /// The router's envelope is removed, and so is what `JsonConverter` puts around headers, key and
        /// payload.
        DEBEZIUM_OUTBOX,
        /// Spring Modulith's externalized events. The type is in the header `__TypeId__`, and there is no id.
        SPRING_MODULITH
    }
}
