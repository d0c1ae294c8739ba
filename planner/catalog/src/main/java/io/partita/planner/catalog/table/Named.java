package io.partita.planner.catalog.table;

/** What a name in FROM stands for. */
public sealed interface Named permits SqlTable, View {

    String name();

    NameCase nameCase();
}
