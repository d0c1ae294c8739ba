package io.partita.tools.liquibase;

import liquibase.command.AbstractCommandStep;
import liquibase.command.CommandResultsBuilder;
import liquibase.command.CommandScope;
import liquibase.command.core.DropAllCommandStep;
import liquibase.command.core.helpers.DbUrlConnectionArgumentsCommandStep;
import liquibase.database.Database;
import liquibase.exception.CommandValidationException;

/**
 * Refuses {@code drop-all --schemas}. Liquibase discards these names before it calls a database without schemas, so
 * {@link PartitaDatabase} cannot refuse them itself.
 */
public final class DropAllCheck extends AbstractCommandStep {
    @Override
    public String[][] defineCommandNames() {
        return new String[][] {{"dropAll"}};
    }

    @Override
    public void validate(CommandScope command) throws CommandValidationException {
        String schemas = command.getArgumentValue(DropAllCommandStep.SCHEMAS_ARG);
        if (schemas != null && !schemas.isBlank() && isPartita(command)) {
            throw new CommandValidationException(PartitaDatabase.noSchema(schemas));
        }
    }

    private static boolean isPartita(CommandScope command) {
        Database database = command.getArgumentValue(DbUrlConnectionArgumentsCommandStep.DATABASE_ARG);
        return database == null
                ? String.valueOf(command.getArgumentValue(DbUrlConnectionArgumentsCommandStep.URL_ARG))
                        .matches("jdbc:(postgres-)?partita:.*")
                : database instanceof PartitaDatabase;
    }

    @Override
    public void run(CommandResultsBuilder results) {
        // Liquibase validates all steps before it runs the first, so the check is already done.
    }
}
