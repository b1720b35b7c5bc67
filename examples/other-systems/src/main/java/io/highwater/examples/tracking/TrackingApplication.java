package io.highwater.examples.tracking;

import com.google.protobuf.InvalidProtocolBufferException;
import io.highwater.examples.tracking.schema.AvroScan;
import io.highwater.examples.tracking.schema.ProtobufScan;
import java.io.IOException;
import org.apache.avro.util.ClassSecurityValidator;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/// Starts the application and declares its deserializers. With a schema registry, name its own in `@RecordMapping`.
@SpringBootApplication
public class TrackingApplication {
    public static void main(String[] args) {
        SpringApplication.run(TrackingApplication.class, args);
    }

    /// Deserializes Avro's single-object encoding, which begins with the schema fingerprint.
    @Bean
    Deserializer<AvroScan> avroScans() {
        // Avro instantiates only classes that are declared as trusted.
        ClassSecurityValidator.setGlobal(
                ClassSecurityValidator.composite(ClassSecurityValidator.getGlobal(), type -> type == AvroScan.class));
        return (_, bytes) -> {
            try {
                return AvroScan.getDecoder().decode(bytes);
            } catch (IOException e) {
                throw new SerializationException(e);
            }
        };
    }

    @Bean
    Deserializer<ProtobufScan> protobufScans() {
        return (_, bytes) -> {
            try {
                return ProtobufScan.parseFrom(bytes);
            } catch (InvalidProtocolBufferException e) {
                throw new SerializationException(e);
            }
        };
    }
}
