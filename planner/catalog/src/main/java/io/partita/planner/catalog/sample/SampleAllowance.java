package io.partita.planner.catalog.sample;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ScanRequest;
import io.partita.planner.values.session.Meter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/** The read units that one sample may take of the budget of its statement. For one thread. */
public final class SampleAllowance {
    /** Below this, not even one item can be read. */
    private static final double LEAST_UNITS = 0.5;

    /** The units of the largest page. */
    private static final double PAGE_UNITS = 256;

    private final Meter meter;
    private double left;
    private double unitsOfItem;
    private boolean hasCut;

    private SampleAllowance(Meter meter, double left) {
        this.meter = meter;
        this.left = left;
    }

    public static SampleAllowance ofThisStatement() {
        Meter meter = Meter.current();
        return new SampleAllowance(meter, meter.sampleUnitsLeft());
    }

    /** Whether it has read less than was asked for. */
    public boolean hasCut() {
        return hasCut;
    }

    public boolean isSpent() {
        return affordable(left) == 0;
    }

    /** Reads one page for each request: all at once if it can pay for whole pages, and otherwise one after the other. */
    List<Page> scan(ItemStore store, List<ScanRequest> requests, Executor executor) {
        if (left / requests.size() >= PAGE_UNITS && !store.capabilities().hasEngine()) {
            return ParallelReads.of(requests, store::scan, executor).stream()
                    .map(this::paid)
                    .toList();
        }
        return IntStream.range(0, requests.size())
                .mapToObj(place -> scan(store, requests.get(place), requests.size() - place))
                .toList();
    }

    /**
     * Reads one page, or as much of it as its share pays for. It then reads in growing steps, because only items show how large items are.
     *
     * @param sharing the pages that are yet to be read, this one included
     */
    public Page scan(ItemStore store, ScanRequest request, int sharing) {
        double share = left / sharing;
        if (share >= PAGE_UNITS) {
            return paid(store.scan(request));
        }
        double end = left - Math.max(share, Math.min(left, LEAST_UNITS));
        int wanted = request.options().limit();
        List<Item> items = new ArrayList<>();
        Item last = request.options().startKey();
        while (items.size() < wanted) {
            int step = (int) Math.min(Math.min(wanted - items.size(), 1 + 3 * items.size()), affordable(left - end));
            if (step == 0) {
                hasCut = true;
                break;
            }
            Page page = paid(store.scan(
                    request.withOptions(request.options().withLimit(step).startingAfter(last))));
            items.addAll(page.items());
            last = page.lastKey();
            if (last == null) {
                break;
            }
        }
        return new Page(items, items.size(), items.size(), last, Consumed.NOTHING);
    }

    private double affordable(double units) {
        return units < LEAST_UNITS ? 0 : unitsOfItem == 0 ? 1 : Math.floor(units / unitsOfItem);
    }

    private Page paid(Page page) {
        meter.addSample(page.consumed());
        left -= page.consumed().readUnits();
        if (!page.items().isEmpty()) {
            unitsOfItem = page.consumed().readUnits() / page.items().size();
        }
        return page;
    }
}
