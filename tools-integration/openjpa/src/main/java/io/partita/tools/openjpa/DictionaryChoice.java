package io.partita.tools.openjpa;

import org.apache.openjpa.jdbc.conf.JDBCConfigurationImpl;
import org.apache.openjpa.lib.conf.AbstractProductDerivation;
import org.apache.openjpa.lib.conf.Configuration;

/** Lets OpenJPA find the dictionary for Partita. The one for unknown products has no identity columns, sequences or limits. */
public final class DictionaryChoice extends AbstractProductDerivation {

    @Override
    public int getType() {
        return TYPE_FEATURE;
    }

    /** OpenJPA looks for the name of the product among the aliases of its dictionaries. */
    @Override
    public boolean beforeConfigurationLoad(Configuration configuration) {
        if (configuration instanceof JDBCConfigurationImpl jdbc) {
            jdbc.dbdictionaryPlugin.setAlias("partita", PartitaDictionary.class.getName());
            return true;
        }
        return false;
    }
}
