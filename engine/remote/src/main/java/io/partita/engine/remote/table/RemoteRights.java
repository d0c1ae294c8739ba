package io.partita.engine.remote.table;

import io.partita.engine.api.CallerRights;
import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Children;
import io.partita.engine.api.request.ChildrenRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.remote.client.Nodes;
import io.partita.engine.remote.probe.EndpointProbe;
import io.partita.engine.remote.value.WireValues;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks a Partita server for the rights of the caller, and for what needs no rights. Other endpoints do not report them. */
final class RemoteRights {

    private RemoteRights() {}

    static CallerRights of(Nodes nodes, EndpointProbe probe, @Nullable String table) {
        return ask(
                probe,
                () -> OwnOperations.ask(nodes, "DescribeRights", table, CallerRights::decode),
                CallerRights.UNKNOWN);
    }

    static List<Item> views(Nodes nodes, EndpointProbe probe, String table) {
        return ask(
                probe,
                () -> OwnOperations.ask(
                        nodes,
                        "DescribeViews",
                        table,
                        answer -> answer.documents("views").stream()
                                .map(view -> Item.of(view.entries()))
                                .toList()),
                List.of());
    }

    static Children children(Nodes nodes, EndpointProbe probe, ChildrenRequest asked) {
        Item parameters = Item.of(Map.of(
                "parent",
                AttributeValue.of(asked.parent()),
                "key",
                AttributeValue.of(asked.key().attributes())));
        return ask(
                probe,
                () -> OwnOperations.askWith(
                        nodes,
                        "DescribeChildren",
                        request -> request.tableName(asked.table()).key(WireValues.of(parameters)),
                        Children::decode),
                Children.NONE);
    }

    static DatabaseSettings settings(Nodes nodes, EndpointProbe probe, String tablePrefix) {
        return ask(
                probe,
                () -> OwnOperations.ask(
                        nodes, "DescribeDatabase", tablePrefix + SystemTable.DATABASE_MARK, DatabaseSettings::decode),
                DatabaseSettings.OF_OTHER_STORE);
    }

    private static <T> T ask(EndpointProbe probe, Supplier<T> request, T otherwise) {
        return probe.isPartita() ? request.get() : otherwise;
    }
}
