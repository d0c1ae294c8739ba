package io.partita.tck.sql.preservation;

import io.partita.jdbc.PartitaStatement;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Statement;
import java.util.stream.Stream;

/** Follows the progress of a statement, whose driver may be that of a release in another class loader. */
@FunctionalInterface
public interface ProgressStages {
    void reached(String stage) throws Exception;

    static void follow(Statement statement, ProgressStages listener) throws ReflectiveOperationException {
        ClassLoader classes = statement.getClass().getClassLoader();
        Method setter = Stream.of(
                        classes.loadClass(PartitaStatement.class.getName()).getMethods())
                .filter(method -> method.getName().equals("setProgressListener"))
                .findFirst()
                .orElseThrow();
        setter.invoke(
                statement, Proxy.newProxyInstance(classes, setter.getParameterTypes(), (proxy, method, progress) -> {
                    listener.reached((String) progress[0]);
                    return null;
                }));
    }
}
