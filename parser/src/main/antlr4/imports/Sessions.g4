/* The statements about a session: settings, locks of tables, cursors, and DO. SessionWords decides which texts are read by these rules. */
parser grammar Sessions;

sessionText
    : (setCharacteristics | setSetting | setConfig | resetSetting | showSetting | lockTables | declareCursor | fetchCursor | discard | alterDatabase | doBlock)
      SEMICOLON* EOF
    ;

setCharacteristics
    : SET SESSION CHARACTERISTICS AS TRANSACTION modes
    ;

// A few names, such as TIME ZONE, need no sign before their value. The tree builder knows which.
setSetting
    : SET (SESSION | LOCAL)? settingName sign=(EQUAL | TO)? settingValue (COMMA settingValue)* (COLLATE ordering=settingValue)?
    ;

setConfig
    : SELECT (IDENTIFIER DOT)? SET_CONFIG LPAREN name=STRING COMMA value=STRING COMMA (TRUE | FALSE) RPAREN
    ;

resetSetting
    : RESET (ALL | (SESSION | LOCAL)? settingName)
    ;

// The word after IF is EMPTY.
alterDatabase
    : ALTER DATABASE (IF condition=IDENTIFIER | sessionName) (setSetting | resetSetting)
    ;

showSetting
    : SHOW (ALL | SESSION? settingName)
    ;

settingName
    : TIME ZONE
    | TRANSACTION ISOLATION LEVEL
    | dottedName
    ;

settingValue
    : STRING
    | INTERVAL STRING (HOUR (TO MINUTE)?)?
    | (PLUS | MINUS)? settingWord (settingWord | ((MINUS | DOT | SLASH) settingWord)+)?
    ;

settingWord
    : sessionName
    | INTEGER
    | DECIMAL
    | ON
    | TRUE
    | FALSE
    ;

lockTables
    : LOCK TABLE? ONLY? dottedName (COMMA ONLY? dottedName)* (IN lockMode MODE)? NOWAIT?
    ;

lockMode
    : (ACCESS | ROW)? (SHARE | EXCLUSIVE)
    | SHARE (UPDATE | ROW) EXCLUSIVE
    ;

// The query is prepared as a statement of its own.
declareCursor
    : DECLARE sessionName (NO SCROLL | INSENSITIVE | ASENSITIVE)* CURSOR ((WITH | WITHOUT) HOLD)? FOR cursorQuery
    ;

cursorQuery
    : ~SEMICOLON+
    ;

fetchCursor
    : (FETCH | MOVE) (NEXT | FORWARD? (INTEGER | ALL)?) (FROM | IN)? sessionName
    ;

// The rule blockText reads the text. The word before a language is LANGUAGE.
doBlock
    : DO (language STRING | STRING language?)
    ;

language
    : IDENTIFIER (sessionName | STRING)
    ;

discard
    : (CLOSE | DEALLOCATE PREPARE?) (ALL | sessionName)
    | DISCARD (ALL | SEQUENCES | PLANS | TEMP | TEMPORARY)
    ;

dottedName
    : sessionName (DOT sessionName)*
    ;

sessionName
    : identifier
    | MISSING
    | RESET | SESSION | CHARACTERISTICS | SET_CONFIG | LOCK | ACCESS | EXCLUSIVE | MODE | DECLARE | CURSOR | SCROLL | INSENSITIVE
    | ASENSITIVE | HOLD | MOVE | FORWARD | CLOSE | DEALLOCATE | PREPARE | DISCARD | PLANS | TEMP | TEMPORARY
    ;
