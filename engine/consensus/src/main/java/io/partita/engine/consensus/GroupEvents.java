package io.partita.engine.consensus;

import com.alipay.sofa.jraft.entity.PeerId;
import io.partita.engine.api.error.StoreException;
import java.util.function.LongSupplier;

/** What a group has to know of its replica. Called by JRaft's threads, so all of it must be quick. */
interface GroupEvents {

    /** Entries of so many bytes were applied. */
    void onApplied(long bytes, LongSupplier storeBytes);

    /** This member cannot go on. The first cause is the one that counts. */
    void onHalt(StoreException cause);

    /** This member leads from here on, or no longer. */
    void onLeadership(boolean leads);

    /** This member follows another one from here on. */
    void onFollowing();

    /** A leader was given up for its silence. The empty id stands for this member, which has missed the answers of its followers. */
    void onSilentLeader(PeerId leader);

    /** Where the terms of this member are noted. */
    MemberTerms terms();
}
