package io.partita.shell.source;

import io.airlift.compress.Decompressor;
import io.airlift.compress.lz4.Lz4Decompressor;
import io.airlift.compress.snappy.SnappyCompressor;
import io.airlift.compress.snappy.SnappyDecompressor;
import io.airlift.compress.zstd.ZstdDecompressor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;

/** Compresses the pages of Parquet in Java. The library's own codecs need Hadoop, and native code for each platform. For one thread. */
public final class ParquetCodecs implements CompressionCodecFactory {
    @Override
    public BytesInputCompressor getCompressor(CompressionCodecName snappy) {
        SnappyCompressor compressor = new SnappyCompressor();
        return new BytesInputCompressor() {
            @Override
            public BytesInput compress(BytesInput page) throws IOException {
                byte[] plain = bytes(page);
                byte[] packed = new byte[compressor.maxCompressedLength(plain.length)];
                return BytesInput.from(
                        packed, 0, compressor.compress(plain, 0, plain.length, packed, 0, packed.length));
            }

            @Override
            public CompressionCodecName getCodecName() {
                return CompressionCodecName.SNAPPY;
            }

            @Override
            public void release() {}
        };
    }

    @Override
    public BytesInputDecompressor getDecompressor(CompressionCodecName codec) {
        Decompressor blocks = switch (codec) {
            case UNCOMPRESSED, GZIP -> null;
            case SNAPPY -> new SnappyDecompressor();
            case ZSTD -> new ZstdDecompressor();
            case LZ4_RAW -> new Lz4Decompressor();
            default ->
                throw new IllegalArgumentException(
                        "its codec is " + codec + "; write it with Snappy, Zstandard, LZ4 or gzip");
        };
        return new BytesInputDecompressor() {
            @Override
            public BytesInput decompress(BytesInput page, int size) throws IOException {
                if (blocks == null) {
                    return codec == CompressionCodecName.GZIP ? BytesInput.from(gunzipped(page, size)) : page;
                }
                byte[] packed = bytes(page);
                byte[] plain = new byte[size];
                blocks.decompress(packed, 0, packed.length, plain, 0, size);
                return BytesInput.from(plain);
            }

            @Override
            public void decompress(ByteBuffer input, int packedSize, ByteBuffer output, int size) throws IOException {
                output.put(bytes(decompress(BytesInput.from(input.slice().limit(packedSize)), size)));
            }

            @Override
            public void release() {}
        };
    }

    private static byte[] gunzipped(BytesInput page, int size) throws IOException {
        try (InputStream plain = new GZIPInputStream(page.toInputStream())) {
            return plain.readNBytes(size);
        }
    }

    private static byte[] bytes(BytesInput page) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(Math.toIntExact(page.size()));
        page.writeAllTo(bytes);
        return bytes.toByteArray();
    }

    @Override
    public void release() {}
}
