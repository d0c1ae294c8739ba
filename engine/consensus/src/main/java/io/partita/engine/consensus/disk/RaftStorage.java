package io.partita.engine.consensus.disk;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.storage.OrderedStore;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Where JRaft keeps what is durable of a group: log and votes in a store of ours, snapshots in files. */
public final class RaftStorage implements JRaftServiceFactory {
    private final OrderedStore log;
    private final Consumer<StoreException> onFailure;
    private final LongConsumer onTerm;

    public RaftStorage(OrderedStore log, Consumer<StoreException> onFailure, LongConsumer onTerm) {
        this.log = log;
        this.onFailure = onFailure;
        this.onTerm = onTerm;
    }

    @Override
    public LogStorage createLogStorage(String location, RaftOptions options) {
        return new RaftLog(log, createLogEntryCodecFactory(), onFailure);
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String location, RaftOptions options) {
        return new RaftVotes(log, onFailure, onTerm);
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return new LocalSnapshotStorage(
                options.getSnapshotUri(), options.getSnapshotTempUri(), options.getRaftOptions());
    }

    @Override
    public LogEntryCodecFactory createLogEntryCodecFactory() {
        return LogEntryV2CodecFactory.getInstance();
    }
}
