package io.partita.parser.internal.statement;

import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.syntax.DeclaredParameter;
import io.partita.parser.syntax.Expression.PathExpression;
import java.util.List;
import java.util.function.Consumer;

/** The builders of one statement's tree, which call each other as the grammar's rules do. */
final class Builders {
    private final NameBuilder names;
    private final NameBuilder aliases;
    private final LiteralBuilder literals;
    private final ExpressionBuilder expressions;
    private final PredicateBuilder predicates;
    private final CallBuilder calls;
    private final WindowBuilder windows;
    private final GroupBuilder groups;
    private final QueryBuilder queries;
    private final RelationBuilder relations;
    private final WriteBuilder writes;
    private final DefinitionBuilder definitions;
    private final ColumnBuilder columns;
    private final ConstraintBuilder constraints;
    private final IndexBuilder indexes;
    private final NumberingBuilder numberings;
    private final StatementBuilder statements;
    private final Consumer<PathExpression> onPath;

    private final List<DeclaredParameter> declared;

    Builders(
            Source source,
            TokenList tokens,
            StatementReader.Spelling spelling,
            List<DeclaredParameter> declared,
            Consumer<PathExpression> onPath) {
        this.declared = declared;
        this.onPath = onPath;
        names = new NameBuilder(
                source,
                spelling == StatementReader.Spelling.FOLDED,
                spelling.isPostgresql() && !ForeignSpellings.storesExpressions(tokens));
        aliases = new NameBuilder(source, spelling.isPostgresql());
        literals = new LiteralBuilder(source, tokens, this);
        expressions = new ExpressionBuilder(source, this, spelling.isPostgresql());
        predicates = new PredicateBuilder(source, this);
        calls = new CallBuilder(source, this);
        windows = new WindowBuilder(source, this);
        groups = new GroupBuilder(source, this);
        queries = new QueryBuilder(source, this);
        relations = new RelationBuilder(source, tokens, this);
        writes = new WriteBuilder(source, this);
        definitions = new DefinitionBuilder(source, tokens, this);
        columns = new ColumnBuilder(source, this);
        constraints = new ConstraintBuilder(source, this);
        indexes = new IndexBuilder(source, this);
        numberings = new NumberingBuilder(source, names);
        statements = new StatementBuilder(source, this);
    }

    /** Reports a path that stands for a value, and returns it. */
    PathExpression read(PathExpression path) {
        onPath.accept(path);
        return path;
    }

    DeclaredParameter declared(int index) {
        return index < declared.size() ? declared.get(index) : DeclaredParameter.OPEN;
    }

    NameBuilder names() {
        return names;
    }

    /** For the names that a query gives its tables and their columns. */
    NameBuilder aliases() {
        return aliases;
    }

    LiteralBuilder literals() {
        return literals;
    }

    ExpressionBuilder expressions() {
        return expressions;
    }

    PredicateBuilder predicates() {
        return predicates;
    }

    CallBuilder calls() {
        return calls;
    }

    WindowBuilder windows() {
        return windows;
    }

    GroupBuilder groups() {
        return groups;
    }

    QueryBuilder queries() {
        return queries;
    }

    RelationBuilder relations() {
        return relations;
    }

    WriteBuilder writes() {
        return writes;
    }

    DefinitionBuilder definitions() {
        return definitions;
    }

    StatementBuilder statements() {
        return statements;
    }

    ColumnBuilder columns() {
        return columns;
    }

    ConstraintBuilder constraints() {
        return constraints;
    }

    IndexBuilder indexes() {
        return indexes;
    }

    NumberingBuilder numberings() {
        return numberings;
    }
}
