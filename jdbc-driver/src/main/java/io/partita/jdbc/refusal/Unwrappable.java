package io.partita.jdbc.refusal;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The superclass of the data source, and so a part of the released API. */
public abstract class Unwrappable implements SelfWrapper {

    @Override
    public final <T> T unwrap(@Nullable Class<T> type) throws SQLException {
        return SelfWrapper.super.unwrap(type);
    }

    @Override
    public final boolean isWrapperFor(@Nullable Class<?> type) {
        return SelfWrapper.super.isWrapperFor(type);
    }
}
