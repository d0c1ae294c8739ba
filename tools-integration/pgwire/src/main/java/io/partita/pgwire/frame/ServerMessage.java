package io.partita.pgwire.frame;

/** The kinds of message that a server sends. */
public enum ServerMessage {
    AUTHENTICATION('R'),
    NEGOTIATE_VERSION('v'),
    BACKEND_KEY('K'),
    PARAMETER_STATUS('S'),
    READY('Z'),
    ERROR('E'),
    NOTICE('N'),
    PARSE_COMPLETE('1'),
    BIND_COMPLETE('2'),
    CLOSE_COMPLETE('3'),
    PARAMETER_DESCRIPTION('t'),
    ROW_DESCRIPTION('T'),
    NO_DATA('n'),
    DATA_ROW('D'),
    PORTAL_SUSPENDED('s'),
    COMMAND_COMPLETE('C'),
    EMPTY_QUERY('I'),
    COPY_IN('G'),
    COPY_OUT('H'),
    COPY_DATA('d'),
    COPY_DONE('c');

    private final char type;

    ServerMessage(char type) {
        this.type = type;
    }

    char type() {
        return type;
    }
}
