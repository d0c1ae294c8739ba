package io.partita.engine.consensus.encoding;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.command.MetadataCommand;
import io.partita.engine.partitions.command.MetadataCommand.AddTask;
import io.partita.engine.partitions.command.MetadataCommand.AdvanceTask;
import io.partita.engine.partitions.command.MetadataCommand.ChangeNode;
import io.partita.engine.partitions.command.MetadataCommand.ChangeSet;
import io.partita.engine.partitions.command.MetadataCommand.ChangeTokenHomes;
import io.partita.engine.partitions.command.MetadataCommand.CreateSet;
import io.partita.engine.partitions.command.MetadataCommand.FinishTask;
import io.partita.engine.partitions.command.MetadataCommand.FoundCluster;
import io.partita.engine.partitions.command.MetadataCommand.RaiseFeatureLevel;
import io.partita.engine.partitions.command.MetadataCommand.RegisterNode;
import io.partita.engine.partitions.command.encoding.Envelope;
import io.partita.engine.partitions.metadata.ClusterIdentity;
import io.partita.engine.partitions.metadata.ClusterNode;
import io.partita.engine.partitions.metadata.ClusterStateEncoding;
import io.partita.engine.partitions.metadata.ReplicaSetMembers;
import io.partita.engine.partitions.metadata.SealedCredentials;
import io.partita.engine.partitions.metadata.StoredLevels;
import io.partita.engine.partitions.metadata.TokenHomes;
import java.util.ArrayList;
import java.util.List;

/**
 * Changes of what a cluster consists of: their parts in the order of their declaration. A registration and what a task is to
 * bring about are the length and bytes of an item, see {@link ClusterStateEncoding}; a state is its name.
 */
final class MetadataCommandEncoding {
    private static final int FOUND_CLUSTER = 80;
    private static final int REGISTER_NODE = 81;
    private static final int CHANGE_NODE = 82;
    private static final int CREATE_SET = 83;
    private static final int CHANGE_SET = 84;
    private static final int ADD_TASK = 85;
    private static final int ADVANCE_TASK = 86;
    private static final int FINISH_TASK = 87;
    private static final int ALLOW_TRANSACTIONS = 88;
    private static final int RAISE_FEATURE_LEVEL = 89;
    private static final int CHANGE_TOKEN_HOMES = 90;
    private static final int STORE_CREDENTIALS = 91;

    private static final int ROOM = 256;

    private MetadataCommandEncoding() {}

    static boolean hasKind(int kind) {
        return kind >= FOUND_CLUSTER && kind <= STORE_CREDENTIALS;
    }

    static ByteWriter write(MetadataCommand command) {
        ByteWriter writer = Envelope.begin(kind(command), ROOM);
        if (command instanceof FoundCluster found) {
            writer.writeString(found.identity().id());
            writer.writeString(found.identity().name());
        } else if (command instanceof RegisterNode register) {
            writer.writeString(register.cluster());
            write(writer, ClusterStateEncoding.encode(register.registration()));
            writer.writeSigned(register.incarnation());
        } else if (command instanceof ChangeNode change) {
            writer.writeString(change.node());
            writer.writeString(change.state().name());
            writer.writeSigned(change.version());
        } else if (command instanceof CreateSet create) {
            writer.writeSigned(create.replicaSetId());
            write(writer, create.nodes());
        } else if (command instanceof ChangeSet change) {
            writer.writeSigned(change.replicaSetId());
            write(writer, change.nodes());
            writer.writeString(change.state().name());
            writer.writeSigned(change.version());
        } else if (command instanceof AddTask add) {
            writer.writeSigned(add.id());
            write(writer, ClusterStateEncoding.encode(add.work()));
        } else if (command instanceof AdvanceTask advance) {
            writer.writeSigned(advance.id());
            writer.writeSigned(advance.step());
            writer.writeString(advance.note());
            writer.writeSigned(advance.version());
        } else if (command instanceof FinishTask finish) {
            writer.writeSigned(finish.id());
            writer.writeSigned(finish.version());
        } else if (command instanceof RaiseFeatureLevel raise && kind(raise) == RAISE_FEATURE_LEVEL) {
            writer.writeSigned(raise.level());
        } else if (command instanceof ChangeTokenHomes change) {
            writer.writeSigned(change.homes().epoch());
            TransactionCommandEncoding.writeNumbers(writer, change.homes().current());
            TransactionCommandEncoding.writeNumbers(writer, change.homes().earlier());
        } else if (command instanceof MetadataCommand.StoreCredentials store) {
            writer.writeSigned(store.credentials().version());
            writer.writeString(store.credentials().text());
        }
        return writer;
    }

    private static void write(ByteWriter writer, Item document) {
        writer.writeBytes(ItemEncoding.encode(document));
    }

    private static void write(ByteWriter writer, List<String> nodes) {
        writer.writeVariable(nodes.size());
        nodes.forEach(writer::writeString);
    }

    private static int kind(MetadataCommand command) {
        if (command instanceof FoundCluster) {
            return FOUND_CLUSTER;
        } else if (command instanceof RegisterNode) {
            return REGISTER_NODE;
        } else if (command instanceof ChangeNode) {
            return CHANGE_NODE;
        } else if (command instanceof CreateSet) {
            return CREATE_SET;
        } else if (command instanceof ChangeSet) {
            return CHANGE_SET;
        } else if (command instanceof AddTask) {
            return ADD_TASK;
        } else if (command instanceof AdvanceTask) {
            return ADVANCE_TASK;
        } else if (command instanceof FinishTask) {
            return FINISH_TASK;
        } else if (command instanceof ChangeTokenHomes) {
            return CHANGE_TOKEN_HOMES;
        } else if (command instanceof MetadataCommand.StoreCredentials) {
            return STORE_CREDENTIALS;
        } else if (command instanceof RaiseFeatureLevel raise) {
            // The logs of release 0.2.0 have a kind without a number.
            return raise.level() == StoredLevels.TRANSACTIONS ? ALLOW_TRANSACTIONS : RAISE_FEATURE_LEVEL;
        }
        throw new IllegalStateException("a change of the cluster without an encoding: " + command);
    }

    static MetadataCommand read(int kind, ByteReader reader) {
        return switch (kind) {
            case FOUND_CLUSTER -> new FoundCluster(new ClusterIdentity(reader.readString(), reader.readString()));
            case REGISTER_NODE ->
                new RegisterNode(
                        reader.readString(),
                        ClusterStateEncoding.decodeRegistration(ItemEncoding.decode(reader.readBytes())),
                        reader.readSignedLong());
            case CHANGE_NODE ->
                new ChangeNode(
                        reader.readString(), ClusterNode.State.valueOf(reader.readString()), reader.readSignedLong());
            case CREATE_SET -> new CreateSet(reader.readSignedInt(), nodes(reader));
            case CHANGE_SET ->
                new ChangeSet(
                        reader.readSignedInt(),
                        nodes(reader),
                        ReplicaSetMembers.State.valueOf(reader.readString()),
                        reader.readSignedLong());
            case ADD_TASK ->
                new AddTask(
                        reader.readSignedLong(),
                        ClusterStateEncoding.decodeWork(ItemEncoding.decode(reader.readBytes())));
            case ADVANCE_TASK ->
                new AdvanceTask(
                        reader.readSignedLong(), reader.readSignedInt(), reader.readString(), reader.readSignedLong());
            case FINISH_TASK -> new FinishTask(reader.readSignedLong(), reader.readSignedLong());
            case CHANGE_TOKEN_HOMES ->
                new ChangeTokenHomes(new TokenHomes(
                        reader.readSignedInt(),
                        reader.readList(ByteReader::readSignedInt),
                        reader.readList(ByteReader::readSignedInt)));
            case STORE_CREDENTIALS ->
                new MetadataCommand.StoreCredentials(
                        new SealedCredentials(reader.readSignedLong(), reader.readString()));
            case ALLOW_TRANSACTIONS -> new RaiseFeatureLevel(StoredLevels.TRANSACTIONS);
            case RAISE_FEATURE_LEVEL -> new RaiseFeatureLevel(reader.readSignedInt());
            default -> throw reader.corrupt("no change of the cluster is of the kind " + kind);
        };
    }

    private static List<String> nodes(ByteReader reader) {
        List<String> nodes = new ArrayList<>();
        for (int i = reader.readCount(); i > 0; i--) {
            nodes.add(reader.readString());
        }
        return nodes;
    }
}
