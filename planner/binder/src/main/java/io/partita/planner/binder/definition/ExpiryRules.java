package io.partita.planner.binder.definition;

import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.TimeToLive;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.definition.sketch.Refusal;
import io.partita.planner.binder.definition.sketch.TableSketch;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.constraint.TableConstraint.ForeignKey;
import io.partita.planner.catalog.older.OlderStatements;
import io.partita.planner.plans.TableSwitches;
import io.partita.planner.values.error.Permitted;
import io.partita.planner.values.session.Execution;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a definition must mind where rows expire: the store reads a number of seconds, and minds foreign keys only under {@code constraints = 'always'}. */
final class ExpiryRules {
    private final TableSketch sketch;
    private final @Nullable TimeToLive given;

    private ExpiryRules(TableSketch sketch, @Nullable TimeToLive given) {
        this.sketch = sketch;
        this.given = given;
    }

    /** Checks what the statement changes. It asks the store for a time to live only where that matters. */
    static void check(TableSketch sketch, TableSwitches switches, Position position) {
        ExpiryRules rules = new ExpiryRules(sketch, switches.timeToLive());
        sketch.columns.forEach(slot -> rules.checkType(slot, position));
        rules.refuseOrphans(position);
    }

    /** A document table may declare a time over the numbers that an application writes, so it only gets a warning. */
    private void checkType(TableSketch.Slot slot, Position position) {
        AttributeType type = slot.definition.type();
        if (sketch.before == null
                || type == AttributeType.N
                || type == AttributeType.NULL
                || sketch.before.definition().columns().stream()
                        .anyMatch(former -> former.name().equals(slot.name()) && former.type() == type)
                || !expiry(sketch.name).equals(Optional.of(slot.name()))) {
            return;
        }
        String cause = "rows expire by " + slot.name() + " only while it holds a number, and "
                + slot.definition.typeName() + " is stored as a " + type.words();
        if (sketch.isSqlTable()) {
            throw Refusal.invalid(
                    cause + "; keep a type of numbers, or first run ALTER TABLE .. SET (ttl = NULL)", position);
        }
        warn(cause + "; write seconds since 1970, which ttl needs");
    }

    /** A table that has had both since an older release can still be changed in other ways. */
    private void refuseOrphans(Position position) {
        boolean isLoosened =
                sketch.before != null && GatedTables.isStrict(sketch.before.definition()) && !isStrict(sketch.name);
        for (TableConstraint constraint : sketch.constraints) {
            if (constraint instanceof ForeignKey key
                    && key.isEnforced()
                    && (isLoosened || isNew(key))
                    && expiry(key.parent()).isPresent()) {
                refuseOrphans(sketch.name, key, position);
            }
        }
        if ((isLoosened || (given != null && given.attribute() != null))
                && expiry(sketch.name).isPresent()) {
            Referrers.of(sketch)
                    .forEach(found -> refuseOrphans(
                            found.child() == null ? sketch.name : found.child().name(), found.key(), position));
        }
    }

    private boolean isNew(ForeignKey key) {
        return sketch.before == null
                || sketch.before.rules().all(ForeignKey.class).stream()
                        .noneMatch(former -> former.isEnforced()
                                && (former.name().equals(key.name())
                                        || former.columns().equals(key.columns()))
                                && former.parent().equals(key.parent()));
    }

    private void refuseOrphans(String child, ForeignKey key, Position position) {
        if (!key.isEnforced() || isStrict(child) || isStrict(key.parent())) {
            return;
        }
        String danger =
                "rows of \"" + key.parent() + "\" would expire without regard to the foreign key \"" + key.name()
                        + "\", and leave their rows in \"" + child
                        + "\" behind; replace the ttl by a scheduled DELETE, declare the foreign key NOT ENFORCED, or on Partita's engine set constraints = 'always'";
        // The dump of such tables has to load. It marks their definition as an older one.
        String text = sketch.binding.text();
        if (!OlderStatements.isMarked(text) && !text.contains(" ADD " + RuleText.DOCUMENT_RULES_MARK)) {
            throw Refusal.invalid(danger, position);
        }
        warn(danger);
    }

    private boolean isStrict(String table) {
        boolean isOwn = table.equals(sketch.name) || (sketch.before != null && table.equals(sketch.before.name()));
        return isOwn
                ? GatedTables.ALWAYS.equals(sketch.options.get(GatedTables.OPTION))
                : GatedTables.isStrict(sketch.binding.catalog().table(table).definition());
    }

    /** The attribute by which the rows of a table expire after the statement. */
    private Optional<String> expiry(String table) {
        boolean isOwn = table.equals(sketch.name);
        if (isOwn && (given != null || sketch.before == null)) {
            return Optional.ofNullable(given).map(TimeToLive::attribute);
        }
        return Permitted.answer(() -> sketch.binding
                        .catalog()
                        .timeToLive(isOwn ? sketch.before.name() : table)
                        .attribute())
                .findFirst();
    }

    private void warn(String message) {
        sketch.binding.warnings().add(new Execution.Warning(Execution.Warning.EXPIRY, message));
    }
}
