package io.quorate.jackson;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Member;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.ser.AnyGetterWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

/** A mapper of Jackson 3. */
final class Jackson3Mapping<V> implements Mapping<V> {

    private final ObjectMapper mapper;
    private final ObjectReader reader;
    private final ObjectWriter writer;

    Jackson3Mapping(final ObjectMapper mapper, final JavaType type) {
        Mapping.requireJson(mapper.tokenStreamFactory().getFormatName());
        this.mapper = mapper;
        this.reader = mapper.readerFor(type)
                .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .without(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
        this.writer = mapper.writerFor(type);
    }

    @Override
    public byte[] write(final V value) {
        return writer.writeValueAsBytes(value);
    }

    @Override
    public Layout layoutOf(final V value) {
        final ByteArrayOutputStream json = new ByteArrayOutputStream();
        final Recorder recorder = new Recorder(writer.createGenerator(json));
        try (recorder) {
            writer.writeValue(recorder, value);
        }
        return new Layout(json.toByteArray(), recorder.owners, recorder.hasObjectIds);
    }

    @Override
    public ReadNames namesReadBy(final Class<?> type) {
        final DeserializationConfig config = mapper.deserializationConfig();
        final BeanDescription bean =
                mapper._deserializationContext().introspectBeanDescription(mapper.constructType(type));
        final Map<String, List<String>> aliases = new HashMap<>();
        for (final BeanPropertyDefinition property : bean.findProperties()) {
            if (property.getMutator() != null) {
                final List<PropertyName> names =
                        config.getAnnotationIntrospector().findPropertyAliases(config, property.getMutator());
                aliases.put(
                        property.getName(),
                        names == null
                                ? List.of()
                                : names.stream()
                                        .map(PropertyName::getSimpleName)
                                        .toList());
            }
        }
        final JsonIgnoreProperties.Value ignored = config.getDefaultPropertyIgnorals(type, bean.getClassInfo());
        return new ReadNames(aliases, ignored == null ? Set.of() : ignored.getIgnored());
    }

    @Override
    public V read(final byte[] json) {
        return Objects.requireNonNull(reader.readValue(json), "the JSON is null");
    }

    @Override
    public @Nullable Map<String, Member> gettersOf(final Class<?> type) {
        final ValueSerializer<?> serializer = mapper._serializationContext().findValueSerializer(type);
        if (!(serializer instanceof BeanSerializerBase)) {
            return null;
        }
        final Map<String, Member> getters = new LinkedHashMap<>();
        serializer.properties().forEachRemaining(property -> {
            final AnnotatedMember getter = property.getMember();
            if (getter != null && getter.getMember() != null) {
                getters.put(property instanceof AnyGetterWriter ? ANY : property.getName(), getter.getMember());
            }
        });
        return getters;
    }

    @Override
    public List<Step> pathOf(final Exception error) {
        return error instanceof JacksonException jackson
                ? jackson.getPath().stream()
                        .map(step -> new Step(step.from(), step.getPropertyName()))
                        .toList()
                : List.of();
    }

    @Override
    public boolean hasKotlinModule() {
        return mapper.registeredModules().stream()
                .anyMatch(module -> KotlinSupport.isModule(module.getClass().getName()));
    }

    /** Notes what a value's objects are written from. */
    private static final class Recorder extends JsonGeneratorDelegate {
        private final Map<String, Object> owners = new HashMap<>();
        private boolean hasObjectIds;

        Recorder(final JsonGenerator out) {
            super(out, false);
        }

        @Override
        public JsonGenerator writeStartObject(final Object owner) {
            super.writeStartObject(owner);
            owners.put(streamWriteContext().pathAsPointer().toString(), owner);
            return this;
        }

        /** Jackson asks this before it writes an ID, whether that is declared on a class or on a property. */
        @Override
        public boolean canWriteObjectId() {
            hasObjectIds = true;
            return false;
        }
    }
}
