/**
 * A client for replicated key-value clusters. It sends each operation to the key's replicas and waits for a quorum, so the loss of a server
 * causes no pause.
 *
 * <pre>{@code
 * try (QuorateClient client = QuorateClient.connect("quorate://127.0.0.1:7001")) {
 *     QuorateMap<String> names = client.map("names", Codec.TEXT);
 *     names.put("1", "Ada");
 *     client.atomic().increment("visits", 1);
 * }
 * }</pre>
 *
 * <h2>Where to start</h2>
 *
 * <ul>
 *   <li>{@link io.quorate.QuorateClient} connects by a URL, or by a {@link io.quorate.QuorateClientBuilder}. Share one per process. Its own methods
 *       work on <i>plain keys</i>, where the latest write wins.
 *   <li>{@link io.quorate.QuorateMap} is the simplest way to store values. A {@link io.quorate.Codec} gives them a type.
 *   <li>{@link io.quorate.AtomicKeys} is a second key space, with conditional writes, counters and expiry. {@link io.quorate.AtomicMap} is its typed
 *       form.
 *   <li>{@link io.quorate.AtomicKeys#withLease} runs work under a distributed lock, a {@link io.quorate.Lease}.
 * </ul>
 *
 * <h2>Blocking calls, futures and callbacks</h2>
 *
 * <p>Those calls block. {@link io.quorate.AsyncQuorateClient} and {@link io.quorate.AsyncAtomicKeys} have the same operations with futures, whose
 * stages run on the client's threads and must not block. {@link io.quorate.CallbackQuorateClient} allocates nothing.
 * {@link io.quorate.CallOptions} sets a timeout or an executor.
 *
 * <h2>Failures</h2>
 *
 * <p>Every operation has a deadline, and fails with an unchecked {@link io.quorate.error.QuorateException}. Its
 * {@linkplain io.quorate.error.Outcome outcome} says whether a write may have been applied. A batch has a {@link io.quorate.KeyResult} for each key;
 * only that of a map throws.
 */
@NullMarked
package io.quorate;

import org.jspecify.annotations.NullMarked;
