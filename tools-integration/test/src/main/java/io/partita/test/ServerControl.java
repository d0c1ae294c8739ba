package io.partita.test;

/**
 * Not for applications: what {@link PartitaTestServer} asks of the server. It is public because it is the one type that the class
 * loaders of the application and of the server share.
 */
public interface ServerControl {
    int port();

    void reset();

    void deleteRows();

    void save();

    void restore();

    void stop();
}
