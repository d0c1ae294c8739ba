package io.partita.test;

import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads the server from the jars within our own jar. It sees the JDK and {@link ServerControl}, and nothing else of the application. So
 * both can have their own versions of a library, and of Partita.
 *
 * <p>The inner jars are held in memory, because Windows could not delete temporary copies that are open.
 */
final class ServerClassLoader extends ClassLoader {
    private static final String LIBRARIES = "META-INF/partita-test";

    private final List<FileSystem> jars;

    /** The jar in which the last class of a package was found. It spares most classes the search. */
    private final Map<String, FileSystem> jarOfPackage = new ConcurrentHashMap<>();

    private ServerClassLoader(List<FileSystem> jars) {
        super("partita-test", getPlatformClassLoader());
        this.jars = List.copyOf(jars);
    }

    /** Opens the jars for the life of the JVM. Before this module is packaged, as in an IDE, its libraries are on the class path. */
    static ClassLoader open() throws IOException, URISyntaxException {
        Path own = Path.of(ServerClassLoader.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        if (Files.isDirectory(own)) {
            return ServerClassLoader.class.getClassLoader();
        }
        FileSystem outer = FileSystems.newFileSystem(own);
        List<FileSystem> jars = new ArrayList<>();
        try (Stream<Path> libraries = Files.list(outer.getPath(LIBRARIES))) {
            for (Path library : libraries.sorted().toList()) {
                jars.add(FileSystems.newFileSystem(library));
            }
        }
        jars.add(outer);
        return new ServerClassLoader(jars);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.equals(ServerControl.class.getName())) {
            return ServerControl.class;
        }
        String file = name.replace('.', '/') + ".class";
        String folder = file.substring(0, file.lastIndexOf('/') + 1);
        FileSystem likely = jarOfPackage.get(folder);
        Path found = likely != null && Files.exists(likely.getPath(file))
                ? likely.getPath(file)
                : entries(file).findFirst().orElseThrow(() -> new ClassNotFoundException(name));
        jarOfPackage.put(folder, found.getFileSystem());
        try {
            byte[] bytes = Files.readAllBytes(found);
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException failure) {
            throw new ClassNotFoundException(name, failure);
        }
    }

    @Override
    protected @Nullable URL findResource(String name) {
        return entries(name).findFirst().map(ServerClassLoader::url).orElse(null);
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        return Collections.enumeration(entries(name).map(ServerClassLoader::url).toList());
    }

    private Stream<Path> entries(String name) {
        return jars.stream().map(jar -> jar.getPath(name)).filter(Files::isRegularFile);
    }

    /** The JDK has no handler for an entry of a jar within a jar. */
    private static URL url(Path entry) {
        URLStreamHandler handler = new URLStreamHandler() {
            @Override
            protected URLConnection openConnection(URL url) {
                return new URLConnection(url) {
                    @Override
                    public void connect() {}

                    @Override
                    public InputStream getInputStream() throws IOException {
                        return Files.newInputStream(entry);
                    }
                };
            }
        };
        try {
            return new URL("partita-test", "", -1, entry.getFileSystem() + "!/" + entry, handler);
        } catch (MalformedURLException impossible) {
            throw new AssertionError(impossible);
        }
    }
}
