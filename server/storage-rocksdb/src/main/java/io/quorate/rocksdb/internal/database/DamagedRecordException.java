package io.quorate.rocksdb.internal.database;

/** A record is not what was stored. It must never pass for an absent key. */
public final class DamagedRecordException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Says what is wrong; the message continues from "the record". */
    DamagedRecordException(final String message) {
        super(message);
    }
}
