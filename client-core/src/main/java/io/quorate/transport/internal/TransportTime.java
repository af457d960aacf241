package io.quorate.transport.internal;

import io.quorate.time.Env;
import io.quorate.transport.Transport;

/** The time of a transport whose clocks are not the system's. A client finds it by {@link Transport#unwrap}. */
public interface TransportTime {

    /** An environment on these clocks, which the caller starts and closes. */
    Env newEnv(String threadName);
}
