package io.partita.tools.hibernate;

import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.sql.ast.Clause;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.StandardSqlAstTranslator;
import org.hibernate.sql.ast.spi.StandardSqlAstTranslatorFactory;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.from.NamedTableReference;
import org.hibernate.sql.exec.spi.JdbcOperation;

/** Writes the alias of the table in UPDATE and DELETE. Without it, a qualified column would be a path into a map.
 * Also spells the shared lock. */
final class AliasedWrites extends StandardSqlAstTranslatorFactory {
    @Override
    protected <T extends JdbcOperation> SqlAstTranslator<T> buildTranslator(
            SessionFactoryImplementor sessions, Statement statement) {
        return new StandardSqlAstTranslator<T>(sessions, statement) {
            @Override
            protected String getForShare(int timeout) {
                return " for share";
            }

            @Override
            protected void renderDmlTargetTableExpression(NamedTableReference table) {
                super.renderDmlTargetTableExpression(table);
                if (getClauseStack().getCurrent() != Clause.INSERT) {
                    renderTableReferenceIdentificationVariable(table);
                }
            }
        };
    }
}
