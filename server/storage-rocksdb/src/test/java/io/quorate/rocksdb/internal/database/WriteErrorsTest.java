package io.quorate.rocksdb.internal.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class WriteErrorsTest {
    @ParameterizedTest
    @CsvSource({
        "While appending to file: db/000004.log, true",
        "While open a file for appending: db/000005.log, true",
        "While fdatasync: db/000006.sst, true",
        "While fdatasync: db/000004.log, false"
    })
    void shouldDoubtAWriteOnlyWhenItsLogWasNotSynced(final String what, final boolean isSurelyNotWritten) {
        final Status full = new Status(Status.Code.IOError, Status.SubCode.NoSpace, what + ": No space left on device");

        assertEquals(isSurelyNotWritten, WriteErrors.isSurelyNotWritten(new RocksDBException(full)));
    }
}
