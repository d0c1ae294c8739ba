package io.partita.planner.bind.definition;

import io.partita.engine.api.table.ColumnDefault;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.bind.definition.TableDraft.Slot;
import io.partita.planner.model.catalog.TableTraits;
import io.partita.planner.model.dependency.TableSequences;
import io.partita.planner.model.error.Permitted;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.Plan;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Changes which sequences the columns of a draft own, and from which they draw. */
record ColumnSequences(TableDraft draft) {
    /** The default that PostgreSQL makes of SERIAL. */
    static ColumnDefault drawing(String sequence) {
        return new ColumnDefault.Value("NEXTVAL(" + literal(sequence) + ")");
    }

    private static String literal(String sequence) {
        return "'" + sequence.toLowerCase(Locale.ROOT).replace("'", "''") + "'";
    }

    private List<Slot> drawingFrom(String sequence) {
        return draft.columns.stream()
                .filter(slot ->
                        TableSequences.drawnBy(slot.definition.byDefault()).contains(sequence.toLowerCase(Locale.ROOT)))
                .toList();
    }

    void own(String sequence, Slot owner) {
        draft.sequences.add(sequence.toLowerCase(Locale.ROOT));
        draft.notes.owners().put(sequence.toLowerCase(Locale.ROOT), owner.name());
    }

    /** Lets a column go on owning the sequence of the identity that it loses. */
    void release(Slot slot, ColumnDefault.Identity identity) {
        own(identity.sequence(), slot);
        draft.options.remove(TableTraits.AUTO_INCREMENT_TAG);
        draft.options.remove(TableTraits.SERIAL_TAG);
    }

    /** Gives a sequence to a column of this table, or with null to no column of it. A SERIAL column that loses it goes on drawing from it. */
    void transfer(String sequence, @Nullable Identifier column) {
        Slot owner = column == null ? null : draft.existing(column);
        for (Slot slot : drawingFrom(sequence)) {
            if (slot.definition.byDefault() instanceof ColumnDefault.Identity identity && !slot.equals(owner)) {
                if (isSerial(identity)) {
                    release(slot, identity);
                    slot.definition = slot.definition.withDefault(drawing(sequence));
                } else if (owner == null && draft.isSqlTable()) {
                    throw Refusal.invalid(
                            "the sequence " + sequence + " belongs to the identity column " + slot.name() + " of \""
                                    + draft.name + "\"; create another sequence",
                            Position.NONE);
                }
            }
        }
        draft.sequences.removeIf(sequence::equalsIgnoreCase);
        if (owner != null
                && !(owner.definition.byDefault() instanceof ColumnDefault.Identity own
                        && own.sequence().equalsIgnoreCase(sequence))) {
            own(sequence, owner);
        }
    }

    /** Every plain identity of a document table counts as SERIAL. */
    private boolean isSerial(ColumnDefault.Identity identity) {
        return !identity.always()
                && !draft.options.containsKey(TableTraits.AUTO_INCREMENT_TAG)
                && TableTraits.identityRange(draft.before.definition()) < 0
                && (draft.options.containsKey(TableTraits.SERIAL_TAG) || !draft.isSqlTable());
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
        draft.comingSequences.add(name);
        draft.sequences.replaceAll(owned -> owned.equalsIgnoreCase(sequence) ? name : owned);
        Map<String, String> owners = draft.notes.owners();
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
        draft.sequences.removeIf(sequence::equalsIgnoreCase);
    }

    /** Refuses a new default that draws from a sequence which does not exist, as PostgreSQL does. */
    void requireSequences(Position position) {
        for (Slot slot : draft.names().areExact() ? draft.columns : List.<Slot>of()) {
            if (slot.definition.byDefault() instanceof ColumnDefault.Value value && isNew(slot)) {
                TableSequences.drawnBy(value).stream()
                        .filter(sequence -> !draft.sequences.contains(sequence)
                                && !draft.comingSequences.contains(sequence)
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
                || draft.before
                        .column(slot.origin)
                        .filter(former -> slot.definition.byDefault().equals(former.byDefault()))
                        .isEmpty();
    }

    /** A user who may not look takes it on trust. */
    private boolean exists(String sequence) {
        return (draft.newSequence != null && draft.newSequence.name().equals(sequence))
                || Permitted.answer(() -> draft.binding.catalog().sequences().find(sequence) != null)
                        .findAny()
                        .orElse(true);
    }

    /** Notes the sequences of a column that is dropped. Those of a document table stay with the table. */
    void orphan(Slot slot, boolean cascades) {
        if (draft.isSqlTable() && slot.origin != null) {
            new TableSequences(draft.before)
                    .ownedBy(slot.origin).stream()
                            .filter(draft.sequences::contains)
                            .forEach(sequence -> draft.orphans.put(sequence, cascades));
        }
    }

    /** Drops the sequences that have lost their columns, after the change of the table. */
    void dropWithColumns(Position position) {
        draft.orphans.forEach((sequence, cascades) -> {
            if (draft.slot(draft.notes.owners().get(sequence))
                    .filter(owner -> owner.origin != null)
                    .isPresent()) {
                // OWNED BY has given the sequence of an identity column to another column.
                return;
            }
            DependentDrops dependents = new DependentDrops(draft.binding, cascades, position);
            for (Slot slot : drawingFrom(sequence)) {
                dependents.admit(sequence, draft.name, slot.name(), true);
            }
            forget(sequence);
            draft.following.addAll(
                    dependents.ofSequences(List.of(sequence), List.of(draft.before.name()), true));
            draft.following.add(new Plan.DroppingSequence(sequence, true, true));
        });
    }
}
