package io.partita.engine.cluster.discovery;

import io.partita.engine.api.Pending;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.cluster.discovery.ClusterRequest.Applied;
import io.partita.engine.cluster.discovery.ClusterRequest.ChangeMembers;
import io.partita.engine.cluster.discovery.ClusterRequest.Measurement;
import io.partita.engine.cluster.discovery.ClusterRequest.Replicas;
import io.partita.engine.cluster.discovery.ClusterRequest.Report;
import io.partita.engine.cluster.discovery.ClusterRequest.SupportedLevel;
import io.partita.engine.consensus.encoding.AnswerEncoding;
import io.partita.engine.messaging.MessageHandler;
import io.partita.engine.partitions.metadata.FeatureLevel;
import java.util.Set;

/** Answers requests about the cluster. What goes wrong is said in the answer. */
public final class ClusterHandler implements MessageHandler {
    private final ClusterSource source;

    public ClusterHandler(ClusterSource source) {
        this.source = source;
    }

    /** Whether a request, by its kind, is for this handler. */
    public static boolean takes(byte[] request) {
        return ClusterRequestEncoding.isOne(request);
    }

    @Override
    public Pending<byte[]> handle(byte[] request) {
        AnswerEncoding<byte[]> answer;
        try {
            answer = new AnswerEncoding.Given<>(answer(ClusterRequestEncoding.decode(request)));
        } catch (StoreException refused) {
            answer = new AnswerEncoding.Refused<>(refused);
        } catch (RuntimeException defect) {
            answer = new AnswerEncoding.Refused<>(new StoreException(
                    ErrorCode.INTERNAL, "A request failed unexpectedly; please report this: " + defect, defect));
        }
        return Pending.of(ClusterAnswer.encode(answer));
    }

    private byte[] answer(ClusterRequest request) {
        if (request instanceof Report report) {
            if (!report.node().isEmpty()) {
                source.heard(report.node(), report.damaged());
            }
            ClusterKnowledge known = report.current() ? source.current() : source.knowledge();
            return known.encodeSince(report.state(), report.catalog());
        } else if (request instanceof ChangeMembers change) {
            source.changeMembers(change.replicaSetId(), Set.copyOf(change.members()));
            return new byte[0];
        } else if (request instanceof Applied applied) {
            ByteWriter writer = new ByteWriter(Long.BYTES + 1);
            writer.writeVariable(source.applied(applied.replicaSetId()));
            return writer.toByteArray();
        }
        if (request instanceof Measurement measurement) {
            Long digest = source.measured(measurement.replicaSetId(), measurement.index());
            ByteWriter writer = new ByteWriter(Long.BYTES + 1);
            writer.writeByte(digest == null ? 0 : 1);
            if (digest != null) {
                writer.writeSigned(digest);
            }
            return writer.toByteArray();
        } else if (request instanceof Replicas) {
            return ReplicaStatuses.encode(source.replicas());
        } else if (request instanceof ClusterRequest.UsedCapacity used) {
            source.usedElsewhere(used.report());
            return new byte[0];
        } else if (request instanceof ClusterRequest.Announcement announcement) {
            source.learnCatalog(announcement.catalog());
            return new byte[0];
        } else if (request instanceof ClusterRequest.OfSessions sessions) {
            return ItemEncoding.encode(source.activity(sessions.request()).encode());
        } else if (request instanceof ClusterRequest.OfUsage) {
            return source.usage().encode();
        } else if (request instanceof ClusterRequest.OfCredentials credentials) {
            source.credentials(credentials.proposed());
            return new byte[0];
        } else if (request instanceof SupportedLevel) {
            ByteWriter writer = new ByteWriter(Integer.BYTES);
            writer.writeVariable(FeatureLevel.CURRENT);
            return writer.toByteArray();
        }
        throw new IllegalStateException("a request without an answer: " + request);
    }
}
