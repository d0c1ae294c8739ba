package io.partita.test;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Loads the server from the jars within our own jar. It sees the JDK and {@link ServerControl}, and nothing else of the application. So
 * both can have their own versions of a library, and of Partita.
 */
final class ServerClassLoader extends ClassLoader {
    private static final String LIBRARIES = "META-INF/partita-test/";

    private static final int COPY_BYTES = 64 << 10;

    private final List<ZipFile> jars;

    /** The jar in which the last class of a package was found. It spares most classes the search. */
    private final Map<String, ZipFile> jarOfPackage = new ConcurrentHashMap<>();

    private ServerClassLoader(List<ZipFile> jars) {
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
        ZipFile outer = new ZipFile(own.toFile());
        List<ZipFile> jars = new ArrayList<>(List.of(outer));
        for (ZipEntry entry : Collections.list(outer.entries())) {
            if (entry.getName().startsWith(LIBRARIES) && !entry.isDirectory()) {
                jars.add(openCopy(outer, entry));
            }
        }
        return new ServerClassLoader(jars);
    }

    /** The system deletes the copy when the JVM ends, even if it is killed. A URLClassLoader cannot open its jars in that way. */
    private static ZipFile openCopy(ZipFile outer, ZipEntry jar) throws IOException {
        Path copy = Files.createTempFile("partita-test", ".jar");
        try {
            try (InputStream content = outer.getInputStream(jar);
                    OutputStream file = new FileOutputStream(copy.toFile(), true)) {
                byte[] buffer = new byte[COPY_BYTES];
                for (int length = content.read(buffer); length >= 0; length = content.read(buffer)) {
                    file.write(buffer, 0, length);
                }
            }
            return new ZipFile(copy.toFile(), ZipFile.OPEN_READ | ZipFile.OPEN_DELETE);
        } catch (IOException failure) {
            Files.deleteIfExists(copy);
            throw failure;
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.equals(ServerControl.class.getName())) {
            return ServerControl.class;
        }
        String file = name.replace('.', '/') + ".class";
        String folder = file.substring(0, file.lastIndexOf('/') + 1);
        ZipFile likely = jarOfPackage.get(folder);
        ZipFile jar = likely != null && likely.getEntry(file) != null
                ? likely
                : jarsWith(file).findFirst().orElseThrow(() -> new ClassNotFoundException(name));
        jarOfPackage.put(folder, jar);
        try (InputStream content = jar.getInputStream(jar.getEntry(file))) {
            byte[] bytes = content.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException failure) {
            throw new ClassNotFoundException(name, failure);
        }
    }

    @Override
    protected @Nullable URL findResource(String name) {
        return jarsWith(name).findFirst().map(jar -> url(jar, name)).orElse(null);
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        return Collections.enumeration(jarsWith(name).map(jar -> url(jar, name)).toList());
    }

    private Stream<ZipFile> jarsWith(String name) {
        return jars.stream().filter(jar -> jar.getEntry(name) != null);
    }

    /** The JDK's own handler would open the jar again, whose file is gone. */
    private static URL url(ZipFile jar, String name) {
        URLStreamHandler handler = new URLStreamHandler() {
            @Override
            protected URLConnection openConnection(URL url) {
                return new URLConnection(url) {
                    @Override
                    public void connect() {}

                    @Override
                    public InputStream getInputStream() throws IOException {
                        return jar.getInputStream(jar.getEntry(name));
                    }
                };
            }
        };
        try {
            return new URL("partita-test", "", -1, jar.getName() + "!/" + name, handler);
        } catch (MalformedURLException impossible) {
            throw new AssertionError(impossible);
        }
    }
}
