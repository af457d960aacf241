package io.quorate.transport.grpc.internal.client.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.quorate.proto.kvstore.GetResponse;
import io.quorate.transport.ReplyFields;
import io.quorate.transport.grpc.internal.wire.BadAnswerException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class AnswersTest {

    @Test
    void shouldReadTheValueWhenItIsAPartOfALargerArray() throws BadAnswerException {
        final ByteString part = ByteString.copyFromUtf8("before value after").substring(7, 12);
        final GetResponse response = GetResponse.newBuilder()
                .setIncarnationHigh(1)
                .setExists(true)
                .setRawValue(part)
                .build();
        final ReplyFields reply = new ReplyFields();

        Answers.get(response, PeerKind.quorate(0), 0, reply);

        final byte[] value = new byte[reply.valueLength()];
        reply.bytes().get(reply.valueOffset(), value);
        assertEquals("value", new String(value, StandardCharsets.US_ASCII));
    }
}
