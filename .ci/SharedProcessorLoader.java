import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets all compilations of one Maven share the classes of Error Prone. By itself, javac loads its plugins anew for each
 * compilation, so they never get warm. It takes this class through {@code -XDprocloader}, and closes it after each use.
 */
public final class SharedProcessorLoader extends URLClassLoader {

    private static final Map<String, ClassLoader> BY_PATH = new ConcurrentHashMap<>();

    /** The constructor that javac looks for. */
    public SharedProcessorLoader(final URL[] path, final ClassLoader parent) {
        super(new URL[0], BY_PATH.computeIfAbsent(Arrays.toString(path), key -> new URLClassLoader(path, parent)));
    }
}
