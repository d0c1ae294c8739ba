package io.partita.planner.binder.definition;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.binder.definition.sketch.TableSketch.Slot;
import io.partita.planner.catalog.dependency.TableSequences;
import io.partita.planner.catalog.table.TableTraits;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.Permitted;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Changes which sequences the columns of a sketch own, and from which they draw. */
record ColumnSequences(TableSketch sketch) {
    /** The default that PostgreSQL makes of SERIAL. */
    static ColumnDefault drawing(String sequence) {
        return new ColumnDefault.Value("NEXTVAL(" + literal(sequence) + ")");
    }

    private static String literal(String sequence) {
        return "'" + sequence.toLowerCase(Locale.ROOT).replace("'", "''") + "'";
    }

    private List<Slot> drawingFrom(String sequence) {
        return sketch.columns.stream()
                .filter(slot ->
                        TableSequences.drawnBy(slot.definition.byDefault()).contains(sequence.toLowerCase(Locale.ROOT)))
                .toList();
    }

    void own(String sequence, Slot owner) {
        sketch.sequences.add(sequence.toLowerCase(Locale.ROOT));
        sketch.notes.owners().put(sequence.toLowerCase(Locale.ROOT), owner.name());
    }

    /** Lets a column go on owning the sequence of the identity that it loses. */
    void release(Slot slot, ColumnDefault.Identity identity) {
        own(identity.sequence(), slot);
        sketch.options.remove(TableTraits.AUTO_INCREMENT_TAG);
        sketch.options.remove(TableTraits.SERIAL_TAG);
    }

    /** Gives a sequence to a column of this table, or with null to no column of it. A SERIAL column that loses it goes on drawing from it. */
    void transfer(String sequence, @Nullable Identifier column) {
        Slot owner = column == null ? null : sketch.existing(column);
        for (Slot slot : drawingFrom(sequence)) {
            if (slot.definition.byDefault() instanceof ColumnDefault.Identity identity && !slot.equals(owner)) {
                if (isSerial(identity)) {
                    release(slot, identity);
                    slot.definition = slot.definition.withDefault(drawing(sequence));
                } else if (owner == null && sketch.isSqlTable()) {
                    throw Refusal.invalid(
                            "the sequence " + sequence + " belongs to the identity column " + slot.name() + " of \""
                                    + sketch.name + "\"; create another sequence",
                            Position.NONE);
                }
            }
        }
        sketch.sequences.removeIf(sequence::equalsIgnoreCase);
        if (owner != null
                && !(owner.definition.byDefault() instanceof ColumnDefault.Identity own
                        && own.sequence().equalsIgnoreCase(sequence))) {
            own(sequence, owner);
        }
    }

    /** Every plain identity of a document table counts as SERIAL. */
    private boolean isSerial(ColumnDefault.Identity identity) {
        return !identity.always()
                && !sketch.options.containsKey(TableTraits.AUTO_INCREMENT_TAG)
                && TableTraits.identityRange(sketch.before.definition()) < 0
                && (sketch.options.containsKey(TableTraits.SERIAL_TAG) || !sketch.isSqlTable());
    }

    /** Lets the columns that draw from a sequence, and the claim to it, follow its new name. */
    void rename(String sequence, String newName) {
        String name = newName.toLowerCase(Locale.ROOT);
        Pattern former =
                Pattern.compile("(?iu)'(\"?public\"?\\.)?\"?" + Pattern.quote(sequence.replace("'", "''")) + "\"?'");
        for (Slot slot : drawingFrom(sequence)) {
            ColumnDefault old = slot.definition.byDefault();
            slot.definition = slot.definition.withDefault(
                    old instanceof ColumnDefault.Identity identity
                            ? new ColumnDefault.Identity(identity.always(), name)
                            : new ColumnDefault.Value(former.matcher(((ColumnDefault.Value) old).expression())
                                    .replaceAll(Matcher.quoteReplacement(literal(name)))));
        }
        sketch.comingSequences.add(name);
        sketch.sequences.replaceAll(owned -> owned.equalsIgnoreCase(sequence) ? name : owned);
        Map<String, String> owners = sketch.notes.owners();
        Optional.ofNullable(owners.remove(sequence.toLowerCase(Locale.ROOT)))
                .ifPresent(column -> owners.put(name, column));
    }

    /** Drops the defaults and the identity that draw from a sequence, and the claim to it. */
    void forget(String sequence) {
        for (Slot slot : drawingFrom(sequence)) {
            if (slot.definition.byDefault() instanceof ColumnDefault.Identity identity) {
                release(slot, identity);
            }
            slot.definition = slot.definition.withDefault(null);
        }
        sketch.sequences.removeIf(sequence::equalsIgnoreCase);
    }

    /** Refuses a new default that draws from a sequence which does not exist, as PostgreSQL does. */
    void requireSequences(Position position) {
        for (Slot slot : sketch.names().areExact() ? sketch.columns : List.<Slot>of()) {
            if (slot.definition.byDefault() instanceof ColumnDefault.Value value && isNew(slot)) {
                TableSequences.drawnBy(value).stream()
                        .filter(sequence -> !sketch.sequences.contains(sequence)
                                && !sketch.comingSequences.contains(sequence)
                                && !exists(sequence))
                        .findFirst()
                        .ifPresent(sequence -> {
                            throw new QueryException(
                                    QueryErrorCode.UNKNOWN_TABLE,
                                    "the default of " + slot.name() + " draws from the sequence \"" + sequence
                                            + "\", which does not exist; create it first",
                                    position);
                        });
            }
        }
    }

    private boolean isNew(Slot slot) {
        return slot.origin == null
                || sketch.before
                        .column(slot.origin)
                        .filter(former -> slot.definition.byDefault().equals(former.byDefault()))
                        .isEmpty();
    }

    /** A user who may not look takes it on trust. */
    private boolean exists(String sequence) {
        return (sketch.newSequence != null && sketch.newSequence.name().equals(sequence))
                || Permitted.answer(() -> sketch.binding.catalog().sequences().find(sequence) != null)
                        .findAny()
                        .orElse(true);
    }

    /** Notes the sequences of a column that is dropped. Those of a document table stay with the table. */
    void orphan(Slot slot, boolean cascades) {
        if (sketch.isSqlTable() && slot.origin != null) {
            new TableSequences(sketch.before)
                    .ownedBy(slot.origin).stream()
                            .filter(sketch.sequences::contains)
                            .forEach(sequence -> sketch.orphans.put(sequence, cascades));
        }
    }

    /** Drops the sequences that have lost their columns, after the change of the table. */
    void dropWithColumns(Position position) {
        sketch.orphans.forEach((sequence, cascades) -> {
            if (sketch.slot(sketch.notes.owners().get(sequence))
                    .filter(owner -> owner.origin != null)
                    .isPresent()) {
                // OWNED BY has given the sequence of an identity column to another column.
                return;
            }
            DependentDrops dependents = new DependentDrops(sketch.binding, cascades, position);
            for (Slot slot : drawingFrom(sequence)) {
                dependents.admit(sequence, sketch.name, slot.name(), true);
            }
            forget(sequence);
            sketch.following.addAll(dependents.ofSequences(List.of(sequence), List.of(sketch.before.name()), true));
            sketch.following.add(new Plan.DroppingSequence(sequence, true, true));
        });
    }
}
