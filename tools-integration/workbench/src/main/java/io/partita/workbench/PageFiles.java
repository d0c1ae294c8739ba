package io.partita.workbench;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The files of the page, and those of its editor. */
final class PageFiles {

    private static final Pattern NAME = Pattern.compile("(?:/[a-z][a-z0-9-]*)+\\.(html|js|css|svg|sql)");
    private static final String EDITOR = "/codemirror/";
    private static final Map<String, String> TYPES = Map.of(
            "html",
            "text/html",
            "js",
            "text/javascript",
            "css",
            "text/css",
            "svg",
            "image/svg+xml",
            "sql",
            "text/plain");

    private PageFiles() {}

    static void answer(String path, PageReply reply) throws IOException {
        Matcher name = NAME.matcher(path.equals("/") ? "/index.html" : path);
        try (InputStream file = path.length() < 100 && name.matches() ? open(name.group()) : null) {
            if (file == null) {
                reply.failure(404, "the workbench has no such file", "");
            } else {
                reply.send(200, TYPES.get(name.group(1)), file.readAllBytes());
            }
        }
    }

    private static @Nullable InputStream open(String name) throws IOException {
        if (!name.startsWith(EDITOR)) {
            return PageFiles.class.getResourceAsStream("page" + name);
        }
        Properties webJar = new Properties();
        try (InputStream file =
                PageFiles.class.getResourceAsStream("/META-INF/maven/org.webjars.npm/codemirror/pom.properties")) {
            webJar.load(file);
        }
        return PageFiles.class.getResourceAsStream("/META-INF/resources/webjars" + EDITOR
                + webJar.getProperty("version") + "/" + name.substring(EDITOR.length()));
    }
}
