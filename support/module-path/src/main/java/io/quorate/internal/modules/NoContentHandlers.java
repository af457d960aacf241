package io.quorate.internal.modules;

import java.net.ContentHandler;
import java.net.ContentHandlerFactory;
import org.jspecify.annotations.Nullable;

/** A service without effect: only {@code URLConnection.getContent} asks it, and then goes on to the next factory. */
public final class NoContentHandlers implements ContentHandlerFactory {
    @Override
    public @Nullable ContentHandler createContentHandler(final String mimeType) {
        return null;
    }
}
