package io.quorate.spring;

import io.quorate.internal.files.MemoryFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Role;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.Resource;
import org.springframework.core.io.ResourceLoader;

/**
 * Lets the properties that name files name a resource inside a jar. The application may read such a property too, so it is copied to a temporary file that
 * only its owner may read, until the context closes.
 */
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
final class PackagedFiles implements ConfigurationPropertiesBindHandlerAdvisor, DisposableBean {

    private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("quorate");

    private final @Nullable ClassLoader loader;
    private final List<Path> copies = new CopyOnWriteArrayList<>();

    PackagedFiles(final ResourceLoader resources) {
        this.loader = resources.getClassLoader();
    }

    @Override
    public BindHandler apply(final BindHandler parent) {
        return new AbstractBindHandler(parent) {
            @Override
            public Object onFailure(
                    final ConfigurationPropertyName name,
                    final Bindable<?> target,
                    final BindContext context,
                    final Exception error)
                    throws Exception {
                final Resource resource = resourceOf(name, target, context);
                // As a success, or the property would count as unknown.
                return resource == null
                        ? super.onFailure(name, target, context, error)
                        : super.onSuccess(name, target, context, copyOf(name, resource));
            }

            /** Spring also finds a name without "classpath:" among the resources, but only until they are packaged. */
            @Override
            public Object onSuccess(
                    final ConfigurationPropertyName name,
                    final Bindable<?> target,
                    final BindContext context,
                    final Object result) {
                final Resource resource =
                        result instanceof Path file && Files.notExists(file) ? resourceOf(name, target, context) : null;
                return super.onSuccess(name, target, context, resource == null ? result : copyOf(name, resource));
            }
        };
    }

    private @Nullable Resource resourceOf(
            final ConfigurationPropertyName name, final Bindable<?> target, final BindContext context) {
        if (!PREFIX.isParentOf(name) || target.getType().toClass() != Path.class) {
            return null;
        }
        final Resource resource = new DefaultResourceLoader(loader)
                .getResource(context.getBinder()
                        .bind(name, Bindable.of(String.class))
                        .get());
        return resource instanceof ClassPathResource && resource.isReadable() ? resource : null;
    }

    private Path copyOf(final ConfigurationPropertyName name, final Resource resource) {
        try (InputStream content = resource.getInputStream()) {
            final Path copy = Files.createTempFile("quorate-", "-" + resource.getFilename());
            copies.add(copy);
            final byte[] bytes = content.readAllBytes();
            // The system may clean the temporary folder, and transports read the file again for new connections.
            MemoryFiles.put(copy, bytes);
            // Files.copy would replace the file, and with it the permissions.
            return Files.write(copy, bytes);
        } catch (final IOException e) {
            throw new UncheckedIOException(
                    name + " is the " + resource + ", which cannot be copied to " + System.getProperty("java.io.tmpdir")
                            + ": make that directory writable, or name a file outside the jar",
                    e);
        }
    }

    @Override
    public void destroy() throws IOException {
        for (final Path copy : copies) {
            MemoryFiles.remove(copy);
            Files.deleteIfExists(copy);
        }
    }
}
