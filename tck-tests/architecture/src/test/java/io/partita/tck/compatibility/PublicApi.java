package io.partita.tck.compatibility;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.Modifier;
import javassist.NotFoundException;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.AttributeInfo;
import javassist.bytecode.ClassFile;
import javassist.bytecode.ExceptionsAttribute;
import javassist.bytecode.FieldInfo;
import javassist.bytecode.MethodInfo;
import javassist.bytecode.SignatureAttribute;

/**
 * The classes that programs use: where they enter, and every class of ours that the public signatures of these name, and so
 * on. Written as an archive of class files without code, in which only what is public or protected is left.
 */
final class PublicApi {
    /** The driver, and the door of the embedded engine. */
    static final List<String> ENTRANCES = List.of(
            "io.partita.jdbc.PartitaDriver",
            "io.partita.jdbc.PartitaDataSource",
            "io.partita.jdbc.PartitaConnection",
            "io.partita.jdbc.PartitaStatement",
            "io.partita.jdbc.PartitaResultSet",
            "io.partita.jdbc.UnknownOutcomeException",
            "io.partita.engine.api.ItemStoreProvider");

    private static final Pattern OURS = Pattern.compile("io/partita/[\\w/$]+");
    private static final Set<String> KEPT =
            Set.of(SignatureAttribute.tag, ExceptionsAttribute.tag, "InnerClasses", "ConstantValue", "Record");

    private final ClassPool pool;
    private final Deque<String> left = new ArrayDeque<>(ENTRANCES);
    private final Set<String> seen = new HashSet<>(ENTRANCES);
    private final TreeMap<String, byte[]> files = new TreeMap<>();

    private PublicApi(ClassPool pool) {
        this.pool = pool;
    }

    /** The API of the classes that are found here. */
    static byte[] archive(ClassPool pool) throws IOException, NotFoundException {
        PublicApi api = new PublicApi(pool);
        while (!api.left.isEmpty()) {
            api.add(api.left.remove());
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream archive = new ZipOutputStream(bytes)) {
            for (var file : api.files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTime(0);
                archive.putNextEntry(entry);
                archive.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    private void add(String name) throws IOException, NotFoundException {
        CtClass type = pool.get(name);
        if (!Modifier.isPublic(type.getModifiers())) {
            return;
        }
        ClassFile file = type.getClassFile();
        file.getMethods().removeIf(method -> isHidden(method.getAccessFlags()));
        file.getFields().removeIf(field -> isHidden(field.getAccessFlags()));
        file.getAttributes().removeIf(attribute -> !KEPT.contains(attribute.getName()));
        see(file.getSuperclass().replace('.', '/'));
        for (String implemented : file.getInterfaces()) {
            see(implemented.replace('.', '/'));
        }
        see(file.getAttribute(SignatureAttribute.tag));
        for (MethodInfo method : file.getMethods()) {
            method.getAttributes().removeIf(attribute -> !KEPT.contains(attribute.getName()));
            see(method.getDescriptor());
            see(method.getAttribute(SignatureAttribute.tag));
        }
        for (FieldInfo field : file.getFields()) {
            field.getAttributes().removeIf(attribute -> !KEPT.contains(attribute.getName()));
            see(field.getDescriptor());
            see(field.getAttribute(SignatureAttribute.tag));
        }
        for (CtClass nested : type.getNestedClasses()) {
            see(nested.getName().replace('.', '/'));
        }
        file.compact();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        file.write(new DataOutputStream(bytes));
        files.put(name.replace('.', '/') + ".class", bytes.toByteArray());
    }

    private static boolean isHidden(int flags) {
        return (flags & (AccessFlag.PUBLIC | AccessFlag.PROTECTED)) == 0 || (flags & AccessFlag.SYNTHETIC) != 0;
    }

    private void see(AttributeInfo signature) {
        if (signature instanceof SignatureAttribute generic) {
            see(generic.getSignature());
        }
    }

    private void see(String descriptor) {
        OURS.matcher(descriptor).results().map(MatchResult::group).forEach(found -> {
            String name = found.replace('/', '.');
            if (seen.add(name)) {
                left.add(name);
            }
        });
    }
}
