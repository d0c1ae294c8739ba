package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaLexer;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.internal.token.Words;
import java.util.BitSet;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the words of expressions that PostgreSQL has and PartiQL lacks. Each remains a name wherever a name can stand. */
record ExpressionWords(TokenList tokens, BitSet dropped) {
    private static final Set<String> TYPES = Set.of(
            "BOOL",
            "BOOLEAN",
            "INET",
            "CIDR",
            "MACADDR",
            "TIMETZ",
            "INT",
            "INT2",
            "INT4",
            "INT8",
            "INTEGER",
            "SMALLINT",
            "BIGINT",
            "NUMERIC",
            "DECIMAL",
            "REAL",
            "FLOAT4",
            "FLOAT8",
            "TEXT",
            "VARCHAR",
            "UUID",
            "BYTEA",
            "JSON",
            "JSONB");

    /** Text is compared by its bytes anyway. */
    private static final Set<String> BYTE_ORDERS =
            Set.of("\"C\"", "\"POSIX\"", "\"DEFAULT\"", "DEFAULT", "UCS_BASIC", "\"UCS_BASIC\"");

    /** @param isDefinition whether COLLATE is a clause of a column or an index here */
    void resolve(int at, boolean isDefinition) {
        int next = tokens.type(at + 1);
        switch (tokens.type(at)) {
            case PartitaLexer.IDENTIFIER, PartitaLexer.TEXT, PartitaLexer.JSON -> name(at, next);
            case PartitaLexer.TO -> {
                if (tokens.type(at - 3) == PartitaLexer.INTERVAL
                        && tokens.type(at - 2) == PartitaLexer.STRING
                        && ContextualWords.isField(next)) {
                    tokens.setType(at, PartitaLexer.FIELDS_TO);
                }
            }
            case PartitaLexer.COLLATE -> {
                int name = tokens.type(at + 2) == PartitaLexer.DOT ? at + 3 : at + 1;
                if (!isDefinition && Nesting.endsOperand(tokens.type(at - 1)) && BYTE_ORDERS.contains(word(name))) {
                    dropped.set(at, name + 1);
                }
            }
            default -> {}
        }
    }

    private void name(int at, int next) {
        int before = tokens.type(at - 1);
        if (next == PartitaLexer.STRING && TYPES.contains(word(at))) {
            tokens.setType(at, PartitaLexer.TYPE_OF_TEXT);
        } else if (next == PartitaLexer.TO && word(at).equals("SIMILAR") && !isRenamed(at)) {
            tokens.setType(at, PartitaLexer.SIMILAR_TO);
            dropped.set(at + 1);
        } else if (before == PartitaLexer.RPAREN && next == PartitaLexer.LPAREN && word(at).equals("OVERLAPS")) {
            tokens.setType(at, PartitaLexer.OVERLAPS);
        } else if (next == PartitaLexer.LPAREN
                && tokens.type(at + 3) == PartitaLexer.DOT
                && word(at).equals("OPERATOR")
                && word(at + 2).equals("PG_CATALOG")) {
            unwrapOperator(at);
        } else if (next == PartitaLexer.EQUAL
                && tokens.type(at + 2) == PartitaLexer.GREATER
                && (before == PartitaLexer.COMMA
                        || (before == PartitaLexer.LPAREN && tokens.type(at - 2) == PartitaLexer.IDENTIFIER))) {
            tokens.setType(at, PartitaLexer.ARGUMENT_NAME);
            dropped.set(at + 1, at + 3);
        }
    }

    /** Leaves only the signs of {@code OPERATOR(pg_catalog.~)}, which are up to three tokens. */
    private void unwrapOperator(int at) {
        int signs = at + 4;
        IntStream.rangeClosed(signs + 1, signs + 3)
                .filter(close -> tokens.type(close) == PartitaLexer.RPAREN)
                .findFirst()
                .ifPresent(close -> {
                    dropped.set(at, signs);
                    dropped.set(close);
                });
    }

    private boolean isRenamed(int at) {
        return tokens.type(at - 1) == PartitaLexer.RENAME || tokens.type(at - 2) == PartitaLexer.RENAME;
    }

    private String word(int at) {
        return Words.upperCase(tokens.get(at).getText());
    }
}
