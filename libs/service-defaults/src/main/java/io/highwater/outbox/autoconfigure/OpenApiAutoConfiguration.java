package io.highwater.outbox.autoconfigure;

import io.highwater.outbox.web.Between;
import io.highwater.outbox.web.IdempotencyKey;
import io.highwater.outbox.web.Text;
import io.highwater.outbox.web.internal.idempotency.IdempotencyKeyResolver;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.HeaderParameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import java.lang.annotation.Annotation;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.customizers.GlobalOperationCustomizer;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springdoc.core.customizers.ParameterCustomizer;
import org.springdoc.core.customizers.PropertyCustomizer;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/// Adds the service name and the error format to each service's OpenAPI description, at `/v3/api-docs` and
/// `/swagger-ui.html`. Applies only if springdoc is present.
@AutoConfiguration
@ConditionalOnClass(OpenApiCustomizer.class)
public class OpenApiAutoConfiguration {
    private static final String PROBLEM = "Problem";

    @Bean
    OpenApiCustomizer problemsInTheDescription(Environment environment) {
        var service = environment.getRequiredProperty("spring.application.name");
        return api -> {
            api.setInfo(new Info().title(service).version("1").description("""
                The version that a client was written for may be named in the header `API-Version`.\
                """));
            api.schema(PROBLEM, problem());
            // The empty requirement is for a platform without tokens.
            api.schemaRequirement(
                            "token",
                            new SecurityScheme().type(SecurityScheme.Type.HTTP).scheme("bearer"))
                    .security(List.of(new SecurityRequirement().addList("token"), new SecurityRequirement()));
            answerWithProblems(api);
        };
    }

    @Bean
    PropertyCustomizer constraintsOfFields() {
        return (schema, field) -> {
            describe(schema, field.getCtxAnnotations());
            return schema;
        };
    }

    @Bean
    ParameterCustomizer constraintsOfParameters() {
        return (parameter, declared) -> {
            if (parameter != null) {
                describe(parameter.getSchema(), declared.getParameterAnnotations());
            }
            return parameter;
        };
    }

    /// Describes an [IdempotencyKey] parameter as the header that it stands for.
    @Bean
    GlobalOperationCustomizer idempotencyKeyHeader() {
        SpringDocUtils.getConfig().addRequestWrapperToIgnore(IdempotencyKey.class);
        return (operation, method) -> Stream.of(method.getMethodParameters()).anyMatch(IdempotencyKeyResolver::isKey)
                ? operation.addParametersItem(new HeaderParameter()
                        .name(IdempotencyKey.HEADER)
                        .required(false)
                        .schema(new StringSchema().pattern(IdempotencyKeyResolver.FORM)))
                : operation;
    }

    /// Adds `@Between` and `@Text` to a schema. Springdoc describes the standard constraints itself.
    private static void describe(@Nullable Schema<?> schema, Annotation @Nullable [] annotations) {
        if (schema == null || annotations == null) {
            return;
        }
        for (var annotation : annotations) {
            if (annotation instanceof Between range) {
                schema.minimum(BigDecimal.valueOf(range.min())).maximum(BigDecimal.valueOf(range.max()));
            } else if (annotation instanceof Text text) {
                schema.maxLength(text.max());
            }
        }
    }

    private static void answerWithProblems(OpenAPI api) {
        var refused = new ApiResponse()
                .description("What is wrong, and what it must be instead (RFC 9457)")
                .content(new Content()
                        .addMediaType(
                                org.springframework.http.MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                                new MediaType().schema(new Schema<>().$ref("#/components/schemas/" + PROBLEM))));
        api.getPaths().values().stream()
                .flatMap(path -> path.readOperations().stream())
                .forEach(operation -> operation.getResponses().addApiResponse(ApiResponses.DEFAULT, refused));
    }

    private static Schema<?> problem() {
        var violation = new ObjectSchema()
                .addProperty("field", new StringSchema().example("lines[0].quantity"))
                .addProperty("reason", new StringSchema().example("must be between 1 and 1000"))
                .addProperty(
                        "value",
                        new Schema<>()
                                .description("as it was sent; absent when it was not")
                                .example(0));
        return new ObjectSchema()
                .addProperty("title", new StringSchema())
                .addProperty("status", new IntegerSchema())
                .addProperty("detail", new StringSchema())
                .addProperty("instance", new StringSchema())
                .addProperty("violations", new ArraySchema().items(violation));
    }
}
