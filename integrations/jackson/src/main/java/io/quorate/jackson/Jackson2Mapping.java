package io.quorate.jackson;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Member;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A mapper of Jackson 2. */
final class Jackson2Mapping<V> implements Mapping<V> {

    private final ObjectMapper mapper;
    private final ObjectReader reader;
    private final ObjectWriter writer;

    Jackson2Mapping(final ObjectMapper mapper, final JavaType type) {
        Mapping.requireJson(mapper.getFactory().getFormatName());
        this.mapper = mapper;
        this.reader = mapper.readerFor(type)
                .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .without(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
        this.writer = mapper.writerFor(type);
    }

    @Override
    public byte[] write(final V value) throws IOException {
        return writer.writeValueAsBytes(value);
    }

    @Override
    public Layout layoutOf(final V value) throws IOException {
        final ByteArrayOutputStream json = new ByteArrayOutputStream();
        final Recorder recorder = new Recorder(writer.createGenerator(json));
        try (recorder) {
            writer.writeValue(recorder, value);
        }
        return new Layout(json.toByteArray(), recorder.owners, recorder.hasObjectIds);
    }

    @Override
    public ReadNames namesReadBy(final Class<?> type) {
        final DeserializationConfig config = mapper.getDeserializationConfig();
        final BeanDescription bean = config.introspect(mapper.constructType(type));
        final Map<String, List<String>> aliases = new HashMap<>();
        for (final BeanPropertyDefinition property : bean.findProperties()) {
            if (property.getMutator() != null) {
                final List<PropertyName> names =
                        config.getAnnotationIntrospector().findPropertyAliases(property.getMutator());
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
    public V read(final byte[] json) throws IOException {
        return Objects.requireNonNull(reader.readValue(json), "the JSON is null");
    }

    @Override
    public @Nullable Map<String, Member> gettersOf(final Class<?> type) throws IOException {
        final JsonSerializer<?> serializer =
                mapper.getSerializerProviderInstance().findValueSerializer(type);
        if (!(serializer instanceof BeanSerializerBase)) {
            return null;
        }
        final AnnotatedMember any = mapper.getSerializationConfig()
                .introspect(mapper.constructType(type))
                .findAnyGetter();
        final Map<String, Member> getters = new LinkedHashMap<>();
        serializer.properties().forEachRemaining(property -> {
            final AnnotatedMember getter = property.getMember();
            if (getter != null && getter.getMember() != null && !getter.equals(any)) {
                getters.put(property.getName(), getter.getMember());
            }
        });
        if (any != null) {
            getters.put(ANY, any.getMember());
        }
        return getters;
    }

    @Override
    public List<Step> pathOf(final Exception error) {
        return error instanceof JsonMappingException mapping
                ? mapping.getPath().stream()
                        .map(step -> new Step(step.getFrom(), step.getFieldName()))
                        .toList()
                : List.of();
    }

    @Override
    public boolean hasKotlinModule() {
        return mapper.getRegisteredModuleIds().stream().map(String::valueOf).anyMatch(KotlinSupport::isModule);
    }

    /** Notes what a value's objects are written from. */
    private static final class Recorder extends JsonGeneratorDelegate {
        private final Map<String, Object> owners = new HashMap<>();
        private boolean hasObjectIds;

        Recorder(final JsonGenerator out) {
            super(out, false);
        }

        @Override
        public void writeStartObject(final Object owner) throws IOException {
            super.writeStartObject(owner);
            owners.put(getOutputContext().pathAsPointer().toString(), owner);
        }

        /** Jackson asks this before it writes an ID, whether that is declared on a class or on a property. */
        @Override
        public boolean canWriteObjectId() {
            hasObjectIds = true;
            return false;
        }
    }
}
