package io.partita.engine.consensus.encoding;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.validation.TableValidation;
import io.partita.engine.partitions.command.encoding.TypeCodes;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.Space;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Keyspaces, with all that is needed to read them where nobody knows the table: the code of the space, the id, how many
 * attributes the key has, how many there are in all, and for each its name and type. An ordered one
 * adds to each whether it is nullable.
 */
final class KeyspaceEncoding {
    /** Of an index, and of its table behind them. */
    private static final int MAX_ATTRIBUTES = 2 * TableValidation.MAX_KEY_PARTS + 2;

    /** The byte that counts the attributes of the key has those of the partition key beyond the first from this bit on. */
    private static final int FURTHER_PARTITIONS = 4;

    /** In the same byte. */
    private static final int ORDERED = 0x80;

    private KeyspaceEncoding() {}

    static void write(ByteWriter writer, Keyspace keyspace) {
        writer.writeByte(keyspace.space().code());
        writer.writeSigned(keyspace.id());
        writer.writeByte(keyspace.key().attributes().size()
                | ((keyspace.key().partitions().size() - 1) << FURTHER_PARTITIONS)
                | (keyspace.key().ordered() ? ORDERED : 0));
        writer.writeByte(keyspace.attributes().size());
        for (KeyAttribute attribute : keyspace.attributes()) {
            writer.writeString(attribute.name());
            writer.writeByte(TypeCodes.of(attribute.type()));
            if (keyspace.key().ordered()) {
                writer.writeByte(keyspace.key().nullable().contains(attribute.name()) ? 1 : 0);
            }
        }
    }

    static Keyspace read(ByteReader reader) {
        Space space = Space.of(reader.readByte());
        int id = reader.readSignedInt();
        int shape = reader.readByte() & 0xff;
        int ofKey = shape & ((1 << FURTHER_PARTITIONS) - 1);
        int ofPartition = 1 + ((shape & ~ORDERED) >>> FURTHER_PARTITIONS);
        boolean isOrdered = (shape & ORDERED) != 0;
        int count = reader.readByte();
        if (ofKey < ofPartition || count < ofKey || count > MAX_ATTRIBUTES) {
            throw reader.corrupt("a key in it has " + ofKey + " of " + count + " attributes");
        }
        List<KeyAttribute> attributes = new ArrayList<>();
        Set<String> nullable = new HashSet<>();
        for (int i = 0; i < count; i++) {
            attributes.add(new KeyAttribute(reader.readName(), TypeCodes.read(reader)));
            if (isOrdered && reader.readFlag()) {
                nullable.add(attributes.get(i).name());
            }
        }
        KeySchema key = new KeySchema(
                attributes.subList(0, ofPartition), attributes.subList(ofPartition, ofKey), isOrdered, nullable);
        return Keyspace.of(space, id, key, attributes);
    }
}
