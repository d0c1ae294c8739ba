package io.partita.planner.catalog;

/** What a name in FROM stands for. */
public sealed interface Named permits SqlTable, View {

    String name();

    NameCase nameCase();
}
