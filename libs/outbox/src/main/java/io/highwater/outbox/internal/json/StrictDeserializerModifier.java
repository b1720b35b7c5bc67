package io.highwater.outbox.internal.json;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.util.NameTransformer;

/// Puts the checks of [StrictJson] around Jackson's own deserializers.
@SuppressWarnings("serial") // No mapper is serialized.
final class StrictDeserializerModifier extends ValueDeserializerModifier {
    private final Function<Class<?>, BeanClass> classes;

    StrictDeserializerModifier(Function<Class<?>, BeanClass> classes) {
        this.classes = classes;
    }

    /// Leaves a final field to its constructor if its getter writes it as another type.
    @Override
    public List<BeanPropertyDefinition> updateProperties(
            DeserializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyDefinition> properties) {
        return properties.stream()
                .filter(it -> !isConvertedFinalField(it))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static boolean isConvertedFinalField(BeanPropertyDefinition property) {
        return property.getMutator() instanceof AnnotatedField field
                && Modifier.isFinal(field.getModifiers())
                && property.hasGetter()
                && !property.getGetter().getType().isReferenceType()
                && !property.getGetter().getType().isContainerType()
                && !ClassUtils.isAssignable(property.getGetter().getRawType(), field.getRawType());
    }

    /// Leaves out exceptions and inner classes, whose deserializers Jackson must recognize.
    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> deserializer) {
        var type = bean.getBeanClass();
        if (QuotedNumberDeserializer.TYPES.contains(ClassUtils.resolvePrimitiveIfNecessary(type))) {
            return new QuotedNumberDeserializer(deserializer);
        }
        var isOrdinary = !bean.getType().isThrowable()
                && !ClassUtils.isInnerClass(type)
                && !type.getName().startsWith("tools.jackson.");
        return deserializer instanceof BeanDeserializerBase && isOrdinary
                ? new RequiredFieldsDeserializer(deserializer, classes, NameTransformer.NOP)
                : deserializer;
    }

    @Override
    public ValueDeserializer<?> modifyCollectionDeserializer(
            DeserializationConfig config,
            CollectionType type,
            BeanDescription.Supplier bean,
            ValueDeserializer<?> deserializer) {
        return type.isTypeOrSubTypeOf(Set.class) ? new DistinctElementsDeserializer(deserializer) : deserializer;
    }
}
