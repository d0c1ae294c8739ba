package io.partita.jdbc.value;

import io.partita.jdbc.error.SqlErrors;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.SQLXML;
import javax.xml.transform.Result;
import javax.xml.transform.Source;
import javax.xml.transform.stream.StreamSource;
import org.jspecify.annotations.Nullable;

/** A text that is read as XML, such as a plan. The driver never parses it, so the caller decides about external entities. */
public final class XmlText implements SQLXML {
    private final LobContent content;

    public XmlText(String text) {
        this.content = new LobContent(text);
    }

    @Override
    public String getString() throws SQLException {
        return content.all();
    }

    @Override
    public Reader getCharacterStream() throws SQLException {
        return new StringReader(getString());
    }

    @Override
    public InputStream getBinaryStream() throws SQLException {
        return new ByteArrayInputStream(getString().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    @SuppressWarnings("unchecked") // Without a class, JDBC leaves the kind of source to the driver.
    public <T extends Source> T getSource(@Nullable Class<T> kind) throws SQLException {
        if (kind != null && !kind.isAssignableFrom(StreamSource.class)) {
            throw SqlErrors.unsupported("a " + kind.getSimpleName() + " of SQLXML (ask for a StreamSource)");
        }
        return (T) new StreamSource(getCharacterStream());
    }

    @Override
    public void setString(@Nullable String text) throws SQLException {
        throw readOnly();
    }

    @Override
    public Writer setCharacterStream() throws SQLException {
        throw readOnly();
    }

    @Override
    public OutputStream setBinaryStream() throws SQLException {
        throw readOnly();
    }

    @Override
    public <T extends Result> T setResult(@Nullable Class<T> kind) throws SQLException {
        throw readOnly();
    }

    @Override
    public void free() {
        content.free();
    }

    private static SQLException readOnly() {
        return SqlErrors.unsupported("writing to SQLXML (setString of a statement binds its text)");
    }
}
