package io.quorate.rocksdb.internal.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.internal.StoreRefusedException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class StoreErrorsTest {
    @ParameterizedTest
    @CsvSource({
        "IOError, While pread offset 9 len 4: 7.sst: Eingabe-/Ausgabefehler, false, true",
        "IOError, While open a file for random read: 7.sst: Zu viele offene Dateien, false, false",
        "Corruption, IO error: While open a file for random read: 7.sst: Keine Berechtigung, false, false",
        "IOError, While appending to file: 8.log: Der zugewiesene Plattenplatz ist überschritten, false, false",
        "Corruption, block checksum mismatch in 7.sst, true, false"
    })
    void shouldJudgeAlikeWhenTheSystemSpeaksAnotherLanguage(
            final Status.Code code, final String text, final boolean isDamage, final boolean isFailedRead) {
        final RocksDBException error = new RocksDBException(text, new Status(code, Status.SubCode.None, text));

        assertEquals(isDamage, StoreErrors.isDamage(error));
        assertEquals(isDamage, StoreErrors.cannotUse(Path.of("data"), error) instanceof StoreRefusedException);
        assertEquals(isFailedRead, StoreErrors.isFailedRead(error));
    }
}
