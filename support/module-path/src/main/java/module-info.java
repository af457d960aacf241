/**
 * Makes Java resolve the client's libraries on the module path. No program has to require it.
 *
 * <p>The client is an automatic module, so it cannot require the libraries that have descriptors. But Java resolves
 * every module that provides a service of {@code java.base}, with all that it requires.
 *
 * <p>A descriptor in the client itself would break programs. Those that require only a transport would no longer read
 * the client. Gradle leaves HdrHistogram on the class path, which only automatic modules read. And Agrona's module name
 * depends on its version.
 */
module io.quorate.internal.modules {
    requires com.dynatrace.hash4j;
    requires org.slf4j;
    requires static org.jspecify;

    provides java.net.ContentHandlerFactory with
            io.quorate.internal.modules.NoContentHandlers;
}
