package io.partita.faults.world;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Writers that each count up, and reads of all their counters. It checks that the reads are strictly serializable. Times are virtual nanoseconds. */
final class CounterHistory {

    /** By writer, when it began its writes, from that of the number 1 on. */
    private final List<List<Long>> begun = new ArrayList<>();

    private final List<List<Long>> acknowledged = new ArrayList<>();
    private final List<Read> reads = new ArrayList<>();

    record Read(long begin, long end, List<Integer> counters) {
        int sum() {
            return counters.stream().mapToInt(Integer::intValue).sum();
        }
    }

    CounterHistory(int writers) {
        for (int writer = 0; writer < writers; writer++) {
            begun.add(new ArrayList<>());
            acknowledged.add(new ArrayList<>());
        }
    }

    void begin(int writer, long time) {
        begun.get(writer).add(time);
    }

    void acknowledge(int writer, long time) {
        acknowledged.get(writer).add(time);
    }

    void add(Read read) {
        reads.add(read);
    }

    int writes() {
        return acknowledged.stream().mapToInt(List::size).sum();
    }

    /** The reads that fit no order. Each read gets its earliest moment: after its writes have begun, and after the reads that show less. */
    List<Read> wrongReads() {
        List<Read> wrong = new ArrayList<>();
        List<Integer> before = Collections.nCopies(begun.size(), 0);
        long moment = 0;
        reads.sort(Comparator.comparingInt(Read::sum).thenComparingLong(Read::begin));
        for (Read read : reads) {
            long earliest = Math.max(moment, read.begin());
            long latest = read.end();
            boolean hasAllBefore = true;
            for (int writer = 0; writer < begun.size(); writer++) {
                int count = read.counters().get(writer);
                List<Long> ends = acknowledged.get(writer);
                earliest = count == 0
                        ? earliest
                        : Math.max(earliest, begun.get(writer).get(count - 1));
                latest = count < ends.size() ? Math.min(latest, ends.get(count)) : latest;
                hasAllBefore &= count >= before.get(writer);
            }
            if (hasAllBefore && earliest <= latest) {
                before = read.counters();
                moment = earliest;
            } else {
                wrong.add(read);
            }
        }
        return wrong;
    }
}
