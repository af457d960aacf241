package io.quorate.session;

import io.quorate.serializer.internal.ValueSerializer;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.InvalidObjectException;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.Objects;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.target.SimpleBeanTargetSource;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.web.context.request.WebRequest;

/**
 * Stores by name the proxies that Spring injects into a session-scoped bean: of another scoped bean, or of the current request
 * or session. Their own serial forms consist of known gadget classes.
 */
final class InjectedProxies implements ValueSerializer.References {
    private static final String CURRENT_OBJECT_HANDLER =
            "org.springframework.beans.factory.support.AutowireUtils$ObjectFactoryDelegatingInvocationHandler";

    /** Stored in sessions, so its names must stay. {@code name} is that of a scoped bean's target, or of an interface. */
    record Reference(String name) implements Serializable {}

    /** Spring makes these proxies only for an injection point. */
    record InjectionPoints(
            ServletRequest request,
            ServletResponse response,
            HttpServletRequest httpRequest,
            HttpServletResponse httpResponse,
            HttpSession session,
            WebRequest webRequest) {}

    private final AutowireCapableBeanFactory beans;

    InjectedProxies(final AutowireCapableBeanFactory beans) {
        this.beans = beans;
    }

    /** Returns any other object as it is. */
    static Object replace(final Object object) {
        if (object instanceof ScopedObject
                && object instanceof Advised proxy
                && proxy.getTargetSource() instanceof SimpleBeanTargetSource target) {
            return new Reference(target.getTargetBeanName());
        }
        if (object instanceof Proxy
                && Proxy.getInvocationHandler(object).getClass().getName().equals(CURRENT_OBJECT_HANDLER)) {
            return new Reference(object.getClass().getInterfaces()[0].getName());
        }
        return object;
    }

    @Override
    public Class<?> type() {
        return Reference.class;
    }

    @Override
    public Object resolve(final Object reference) throws InvalidObjectException {
        final String name = ((Reference) reference).name();
        if (ScopedProxyUtils.isScopedTarget(name) && beans.containsBean(name)) {
            return beans.getBean(ScopedProxyUtils.getOriginalBeanName(name));
        }
        for (final Field point : InjectionPoints.class.getDeclaredFields()) {
            if (point.getType().getName().equals(name)) {
                return Objects.requireNonNull(beans.resolveDependency(new DependencyDescriptor(point, true), null));
            }
        }
        throw new InvalidObjectException("it refers to " + name + ", which is no scoped bean of this application");
    }
}
