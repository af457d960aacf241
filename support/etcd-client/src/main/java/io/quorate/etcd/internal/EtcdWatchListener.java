package io.quorate.etcd.internal;

import io.quorate.etcd.internal.rpc.Event;
import java.util.List;

/**
 * Hears of changes of keys.
 *
 * <p><b>Threads.</b> Called on an event loop, one call after another. Must not block.
 */
public interface EtcdWatchListener {

    /**
     * Keys have changed.
     *
     * @param events the changes, in the order of their revisions
     * @param revision the store's revision
     */
    void onEvents(List<Event> events, long revision);

    /**
     * The watch has ended, and tells nothing more. Called once, also after {@link EtcdWatch#close}. Whoever still needs to know reads the keys
     * and watches again.
     *
     * @param cause why, for people
     */
    void onEnd(String cause);
}
