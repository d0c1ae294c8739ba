package io.partita.engine.server.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/** TLS over a blocking channel, after the handshake. One thread may read while another writes. */
final class TlsChannel implements ByteChannel {
    private final ByteChannel socket;
    private final SSLEngine engine;
    private final ByteBuffer received;
    private final ByteBuffer decrypted;

    /** Guarded by this. */
    private final ByteBuffer encrypted;

    TlsChannel(ByteChannel socket, SSLEngine engine) {
        this.socket = socket;
        this.engine = engine;
        this.received = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        this.decrypted = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize())
                .flip();
        this.encrypted = ByteBuffer.allocate(received.capacity());
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        while (!decrypted.hasRemaining()) {
            if (!decrypt()) {
                return -1;
            }
        }
        int length = Math.min(target.remaining(), decrypted.remaining());
        target.put(decrypted.slice().limit(length));
        decrypted.position(decrypted.position() + length);
        return length;
    }

    /** Decrypts a record, or waits for more of it. Returns false at the end of the stream. */
    private boolean decrypt() throws IOException {
        SSLEngineResult result = engine.unwrap(received.flip(), decrypted.clear());
        received.compact();
        decrypted.flip();
        if (result.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_TASK) {
            throw new SSLException("a session takes no second handshake");
        } else if (result.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_WRAP) {
            // TLS 1.3 answers an update of the keys.
            write(ByteBuffer.allocate(0));
        }
        return switch (result.getStatus()) {
            case OK -> true;
            case BUFFER_UNDERFLOW -> socket.read(received) > 0;
            case BUFFER_OVERFLOW -> throw new SSLException("a record is too large");
            case CLOSED -> false;
        };
    }

    @Override
    public synchronized int write(ByteBuffer source) throws IOException {
        SSLEngineResult result = engine.wrap(source, encrypted.clear());
        if (source.hasRemaining() && result.bytesProduced() == 0) {
            throw new SSLException("the connection takes no more data");
        }
        for (encrypted.flip(); encrypted.hasRemaining(); ) {
            socket.write(encrypted);
        }
        return result.bytesConsumed();
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
