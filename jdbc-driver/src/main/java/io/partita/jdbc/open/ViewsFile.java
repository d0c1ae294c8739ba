package io.partita.jdbc.open;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import io.partita.jdbc.error.SqlErrors;
import io.partita.planner.catalog.table.ViewScript;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.TemporaryView;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/** The file that the property {@code viewsFile} names. Its views are only parsed here, so a connection costs no request for them. */
public final class ViewsFile {
    private static final int MOST_BYTES = 1 << 20;

    private final String name;

    private ViewsFile(String name) {
        this.name = name;
    }

    /**
     * Returns no views if the settings name no file.
     *
     * @throws QueryException if the file cannot be read, or has another statement
     */
    public static List<TemporaryView> read(ConnectionSettings settings) {
        String name = settings.text(ConnectionProperty.VIEWS_FILE);
        return name.isEmpty() ? List.of() : new ViewScript("the viewsFile " + name, new ViewsFile(name).text()).views();
    }

    /** Reads the file, so that a server with a wrong one does not start. */
    public static void check(ConnectionSettings settings) throws SQLException {
        try {
            read(settings);
        } catch (QueryException wrong) {
            throw SqlErrors.of(wrong);
        }
    }

    private String text() {
        try (InputStream stored = Files.newInputStream(Path.of(name))) {
            BOMInputStream file = BOMInputStream.builder()
                    .setInputStream(stored)
                    .setByteOrderMarks(UTF_8, UTF_16LE, UTF_16BE)
                    .get();
            Charset charset = Charset.forName(file.hasBOM() ? file.getBOMCharsetName() : "UTF-8");
            byte[] bytes = file.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) {
                throw refused("is larger than 1 MB", null);
            }
            return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException foreign) {
            throw refused("is not in UTF-8; save it in that encoding", foreign);
        } catch (NoSuchFileException missing) {
            throw refused(
                    "does not exist; a relative name starts at " + Path.of("").toAbsolutePath(), missing);
        } catch (IOException | InvalidPathException unreadable) {
            throw refused("cannot be read: " + unreadable, unreadable);
        }
    }

    private QueryException refused(String why, @Nullable Exception cause) {
        return QueryException.of(QueryErrorCode.INVALID_DEFINITION, "the viewsFile " + name + " " + why, cause);
    }
}
