package io.partita.engine.partitions.archive;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads all files of a history or backup, and checks that none is missing. */
public final class ChainCheck {
    private ChainCheck() {}

    /**
     * Checks a chain.
     *
     * @param check throws if the work has to stop
     * @return the number of files
     * @throws StoreException CORRUPTION with the name of the first file that is missing, doubled or damaged
     */
    public static long of(ArchiveFiles archive, SegmentChain chain, Runnable check) {
        Set<String> sound = new HashSet<>();
        archive.names(chain.folder(), "").forEach(name -> {
            check.run();
            // The files of an abandoned segment may be deleted at any time.
            if (archive.readIfThere(name) != null) {
                sound.add(name);
            }
        });
        Consumer<String> require = name -> {
            if (!sound.contains(name)) {
                byte[] unused = archive.read(name);
            }
        };
        require.accept(chain.base() + Segment.MANIFEST);
        List<String> bases =
                Segment.listed(archive, chain.folder() + SegmentChain.BASES, 0).toList();
        long oldest = TimedNames.time(bases.isEmpty() ? chain.base() : bases.get(0));
        // What is older than the oldest base has been pruned.
        Consumer<@Nullable String> requireKept = name -> {
            if (name != null && TimedNames.time(name) > oldest) {
                require.accept(name + Segment.MANIFEST);
            }
        };
        requireKept.accept(chain.head());
        Stream.concat(bases.stream(), Segment.listed(archive, chain.folder() + SegmentChain.LOG, oldest))
                .forEach(name -> {
                    check.run();
                    Segment segment = Segment.read(archive, name);
                    IntStream.range(0, segment.files()).mapToObj(segment::file).forEach(require);
                    requireKept.accept(segment.previous());
                    requireKept.accept(segment.base());
                });
        return sound.size();
    }
}
