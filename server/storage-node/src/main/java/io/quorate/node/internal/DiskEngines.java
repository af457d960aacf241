package io.quorate.node.internal;

import io.quorate.node.DiskOptions;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageEngine;
import io.quorate.time.Env;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/**
 * Opens, copies and checks stores that live in folders. Implementations are found by {@link ServiceLoader}, so that
 * programs work without them.
 *
 * <p><b>Threads.</b> Thread-safe; every method waits for the disk.
 */
public interface DiskEngines {
    /**
     * Finds the implementation in the class path.
     *
     * @return the engines
     * @throws IllegalStateException if there is none
     */
    static DiskEngines find() {
        return ServiceLoader.load(DiskEngines.class)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "nothing on the class path can keep data on disk: add io.quorate:quorate-storage-rocksdb"));
    }

    /**
     * Opens the store of a node, or creates it in an empty or missing folder.
     *
     * @param folder where the data is
     * @param config the node; its name and the hash of its ring must be those that the folder was created for
     * @param options how the engine works
     * @param env provides random bits for the UUID of a new store
     * @return the engine, to be closed by the caller
     * @throws StoreRefusedException if the folder is not this node's, or is damaged; nothing was changed
     * @throws IOException if the disk fails
     */
    StorageEngine open(Path folder, NodeConfig config, DiskOptions options, Env env) throws IOException;

    /**
     * Copies a store as it is at one instant, whether or not a node uses it. Files that the copy shares with the store
     * take no extra space if both are on one file system. A node that starts from the copy has a new UUID, since the
     * copy is older than what the node has acknowledged.
     *
     * @param folder where the data is
     * @param target folder to create for the copy
     * @throws StoreRefusedException if there is no store in the folder, the store lacks data, or the target exists
     * @throws IOException if the copy fails; the target is incomplete then
     */
    void backup(Path folder, Path target) throws IOException;

    /**
     * Reads and verifies everything in a store that no node uses. Changes nothing.
     *
     * @param folder where the data is
     * @param problems gets one line for each problem
     * @return the number of keys that are intact, tombstones included
     * @throws StoreRefusedException if there is no store in the folder, or it is in use
     * @throws IOException if the disk fails
     */
    long check(Path folder, Consumer<String> problems) throws IOException;

    /**
     * Reads the label of a store or a backup, whether or not a node uses it. Changes nothing.
     *
     * @param folder where the data is
     * @return its label
     * @throws StoreRefusedException if there is no store in the folder
     * @throws IOException if the disk fails
     */
    StoreLabel label(Path folder) throws IOException;

    /**
     * Opens a backup, or a store that no node uses, to read its records. Changes nothing.
     *
     * @param folder where the data is
     * @return the reader, to be closed by the caller
     * @throws StoreRefusedException if there is no store in the folder, it is in use, or it cannot be opened
     * @throws IOException if the disk fails
     */
    StoreReader read(Path folder) throws IOException;
}
