package io.quorate.session;

import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A response is sent as soon as its body has the declared length, so Spring Session must save before that. Some of its versions
 * overlook a length that comes as a plain header, and the cookie is then lost.
 */
final class LengthReportingResponse extends HttpServletResponseWrapper {
    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");

    LengthReportingResponse(final HttpServletResponse response) {
        super(response);
    }

    @Override
    public void setHeader(final String name, final @Nullable String value) {
        if (!setsLength(name, value)) {
            super.setHeader(name, value);
        }
    }

    @Override
    public void setIntHeader(final String name, final int value) {
        if (!setsLength(name, Integer.toString(value))) {
            super.setIntHeader(name, value);
        }
    }

    @Override
    public void addIntHeader(final String name, final int value) {
        if (!setsLength(name, Integer.toString(value))) {
            super.addIntHeader(name, value);
        }
    }

    private boolean setsLength(final String name, final @Nullable String value) {
        if (!"Content-Length".equalsIgnoreCase(name)
                || value == null
                || !LENGTH.matcher(value).matches()) {
            return false;
        }
        setContentLengthLong(Long.parseLong(value));
        return true;
    }
}
