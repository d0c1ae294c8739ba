package io.partita.engine.cluster.discovery;

import io.partita.engine.api.activity.ActivityRequest;
import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.cluster.discovery.ClusterRequest.Applied;
import io.partita.engine.cluster.discovery.ClusterRequest.ChangeMembers;
import io.partita.engine.cluster.discovery.ClusterRequest.Measurement;
import io.partita.engine.cluster.discovery.ClusterRequest.Replicas;
import io.partita.engine.cluster.discovery.ClusterRequest.Report;
import io.partita.engine.cluster.discovery.ClusterRequest.SupportedLevel;
import io.partita.engine.partitions.metadata.ReplicaDamage;
import io.partita.engine.partitions.metadata.SealedCredentials;
import java.util.ArrayList;
import java.util.List;

/**
 * Requests as bytes. Whoever carries them checks them against damage.
 *
 * <pre>
 * version   1 byte, 0x01
 * kind      1 byte, from 0x70 to 0x7f, which no other requests between processes have
 * report    id of the node, version of the state, version of the catalog, 1 byte: whether the answer must be current; number of
 *           damaged replicas, of each id of the set, id of the node, 1 byte: whether its promises are lost, too
 * members   id of the set; number of members, of each host and port
 * applied   id of the set
 * replicas  nothing
 * measured  id of the set, index of the entry
 * level     nothing
 * capacity  length and bytes of the report
 * announce  version of the catalog
 * sessions  length and bytes of the request
 * usage     nothing
 * users     version and text of the credentials
 * </pre>
 */
final class ClusterRequestEncoding {
    private static final int VERSION = 1;
    private static final int FIRST_KIND = 0x70;
    private static final int REPORT = FIRST_KIND;
    private static final int CHANGE_MEMBERS = FIRST_KIND + 1;
    private static final int APPLIED = FIRST_KIND + 2;
    private static final int REPLICAS = FIRST_KIND + 3;
    private static final int MEASUREMENT = FIRST_KIND + 4;
    private static final int SUPPORTED_LEVEL = FIRST_KIND + 5;
    private static final int USED_CAPACITY = FIRST_KIND + 6;
    private static final int ANNOUNCEMENT = FIRST_KIND + 7;
    private static final int OF_SESSIONS = FIRST_KIND + 8;
    private static final int OF_USAGE = FIRST_KIND + 9;
    private static final int OF_CREDENTIALS = FIRST_KIND + 10;
    private static final int ROOM = 64;

    private ClusterRequestEncoding() {}

    /** Whether some bytes are, by their kind, a request about the cluster. */
    static boolean isOne(byte[] bytes) {
        return bytes.length > 1 && bytes[1] >= FIRST_KIND;
    }

    static byte[] encode(ClusterRequest request) {
        ByteWriter writer = new ByteWriter(ROOM);
        writer.writeByte(VERSION);
        if (request instanceof Report report) {
            writer.writeByte(REPORT);
            writer.writeString(report.node());
            writer.writeVariable(report.state());
            writer.writeVariable(report.catalog());
            writer.writeByte(report.current() ? 1 : 0);
            writer.writeVariable(report.damaged().size());
            for (ReplicaDamage damage : report.damaged()) {
                writer.writeVariable(damage.replicaSetId());
                writer.writeString(damage.node());
                writer.writeByte(damage.promises() ? 1 : 0);
            }
        } else if (request instanceof ChangeMembers change) {
            writer.writeByte(CHANGE_MEMBERS);
            writer.writeVariable(change.replicaSetId());
            writer.writeVariable(change.members().size());
            for (HostAndPort member : change.members()) {
                writer.writeString(member.host());
                writer.writeVariable(member.port());
            }
        } else if (request instanceof Applied applied) {
            writer.writeByte(APPLIED);
            writer.writeVariable(applied.replicaSetId());
        } else if (request instanceof Replicas) {
            writer.writeByte(REPLICAS);
        } else if (request instanceof ClusterRequest.OfUsage) {
            writer.writeByte(OF_USAGE);
        } else if (request instanceof ClusterRequest.OfCredentials credentials) {
            writer.writeByte(OF_CREDENTIALS);
            writer.writeVariable(credentials.proposed().version());
            writer.writeString(credentials.proposed().text());
        } else if (request instanceof Measurement measurement) {
            writer.writeByte(MEASUREMENT);
            writer.writeVariable(measurement.replicaSetId());
            writer.writeVariable(measurement.index());
        } else if (request instanceof SupportedLevel) {
            writer.writeByte(SUPPORTED_LEVEL);
        } else if (request instanceof ClusterRequest.UsedCapacity used) {
            writer.writeByte(USED_CAPACITY);
            writer.writeBytes(used.report());
        } else if (request instanceof ClusterRequest.Announcement announcement) {
            writer.writeByte(ANNOUNCEMENT);
            writer.writeVariable(announcement.catalog());
        } else if (request instanceof ClusterRequest.OfSessions sessions) {
            writer.writeByte(OF_SESSIONS);
            writer.writeBytes(sessions.request().encode());
        }
        return writer.toByteArray();
    }

    /**
     * The request of some bytes.
     *
     * @throws io.partita.engine.api.error.StoreException CORRUPTION if the bytes are not exactly one request
     */
    static ClusterRequest decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "A request about the cluster");
        int version = reader.readByte();
        if (version != VERSION) {
            throw reader.corrupt("its version is " + version + ", and this process reads only version " + VERSION);
        }
        ClusterRequest request = read(reader.readByte(), reader);
        reader.checkEnd();
        return request;
    }

    private static ClusterRequest read(int kind, ByteReader reader) {
        return switch (kind) {
            case REPORT -> {
                String node = reader.readString();
                long state = reader.readVariableLong();
                long catalog = reader.readVariableLong();
                boolean current = reader.readFlag();
                yield new Report(node, state, catalog, current, damaged(reader));
            }
            case CHANGE_MEMBERS -> new ChangeMembers(reader.readVariableInt(), members(reader));
            case APPLIED -> new Applied(reader.readVariableInt());
            case OF_CREDENTIALS ->
                new ClusterRequest.OfCredentials(new SealedCredentials(reader.readVariableLong(), reader.readString()));
            case OF_USAGE -> new ClusterRequest.OfUsage();
            case REPLICAS -> new Replicas();
            case MEASUREMENT -> new Measurement(reader.readVariableInt(), reader.readVariableLong());
            case SUPPORTED_LEVEL -> new SupportedLevel();
            case USED_CAPACITY -> new ClusterRequest.UsedCapacity(reader.readBytes());
            case ANNOUNCEMENT -> new ClusterRequest.Announcement(reader.readVariableLong());
            case OF_SESSIONS -> new ClusterRequest.OfSessions(ActivityRequest.decode(reader.readBytes()));
            default -> throw reader.corrupt("no request is of the kind " + kind);
        };
    }

    private static List<ReplicaDamage> damaged(ByteReader reader) {
        List<ReplicaDamage> damaged = new ArrayList<>();
        for (int i = reader.readCount(); i > 0; i--) {
            damaged.add(new ReplicaDamage(reader.readVariableInt(), reader.readString(), reader.readFlag()));
        }
        return damaged;
    }

    private static List<HostAndPort> members(ByteReader reader) {
        int count = reader.readCount();
        List<HostAndPort> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String host = reader.readString();
            int port = reader.readVariableInt();
            try {
                members.add(new HostAndPort(host, port));
            } catch (IllegalArgumentException e) {
                throw reader.corrupt(e.getMessage());
            }
        }
        return members;
    }
}
