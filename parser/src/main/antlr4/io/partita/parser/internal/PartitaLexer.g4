/*
 * The words and signs of the language. Names are plain ("day", t_1, $id) or in double quotes, text stands in
 * single quotes. Anything that is no token at all becomes one of the tokens at the end, so that the lexer itself never
 * fails and one place (LexicalMistakes) can say what is wrong.
 */
lexer grammar PartitaLexer;

options {
    caseInsensitive = true;
}

// Given by ContextualWords, because the lexer cannot know: to '(' and VALUE where they begin a query and a SELECT VALUE,
// to '{' where it begins JDBC's escape for LIMIT, and to INTERVAL before a text that names its units itself. LOCK_FOR is
// the FOR of a locking clause, and SET_TRANSACTION the SET of SET TRANSACTION. CHANGES, SINCE and FOLLOW are names
// except in CHANGES(table) SINCE time FOLLOW. RESTORE_TIME is the TIMESTAMP of RESTORE ... AT TIMESTAMP, unless a text follows.
// UPDATE_FROM is the FROM that begins a statement with SET or REMOVE.
tokens {
    QUERY_OPEN,
    SELECT_VALUE,
    LIMIT_OPEN,
    INTERVAL_TEXT,
    LOCK_FOR,
    SET_TRANSACTION,
    CHANGES,
    SINCE,
    FOLLOW,
    RESTORE_TIME,
    UPDATE_FROM
}

// ---- words that are never names, unless quoted ----

ALL: 'ALL';
AND: 'AND';
ANY: 'ANY';
AS: 'AS';
BETWEEN: 'BETWEEN';
CASE: 'CASE';
COMMITTED: 'COMMITTED';
CROSS: 'CROSS';
CURRENT_DATE: 'CURRENT_DATE';
CURRENT_TIME: 'CURRENT_TIME';
CURRENT_TIMESTAMP: 'CURRENT_TIMESTAMP';
DISTINCT: 'DISTINCT';
ELSE: 'ELSE';
EXCEPT: 'EXCEPT';
EXISTS: 'EXISTS';
FALSE: 'FALSE';
FROM: 'FROM';
GROUP: 'GROUP';
HAVING: 'HAVING';
IN: 'IN';
INNER: 'INNER';
INTERSECT: 'INTERSECT';
IS: 'IS';
ISOLATION: 'ISOLATION';
JOIN: 'JOIN';
LEVEL: 'LEVEL';
LIKE: 'LIKE';
LIMIT: 'LIMIT';
LOCALTIME: 'LOCALTIME';
LOCALTIMESTAMP: 'LOCALTIMESTAMP';
MISSING: 'MISSING';
NATURAL: 'NATURAL';
NOT: 'NOT';
NULL: 'NULL';
ON: 'ON';
OR: 'OR';
ORDER: 'ORDER';
REPEATABLE: 'REPEATABLE';
SELECT: 'SELECT';
SERIALIZABLE: 'SERIALIZABLE';
SET: 'SET';
SOME: 'SOME';
THEN: 'THEN';
TRUE: 'TRUE';
UNCOMMITTED: 'UNCOMMITTED';
UNION: 'UNION';
USING: 'USING';
VALUES: 'VALUES';
WHEN: 'WHEN';
WHERE: 'WHERE';
WITH: 'WITH';

// ---- words that are names, but not an alias without AS, because they may follow a table or an expression ----

ALTER: 'ALTER';
AT: 'AT';
BY: 'BY';
CREATE: 'CREATE';
DELETE: 'DELETE';
DROP: 'DROP';
ESCAPE: 'ESCAPE';
FETCH: 'FETCH';
FILTER: 'FILTER';
FULL: 'FULL';
ILIKE: 'ILIKE';
INSERT: 'INSERT';
INTO: 'INTO';
LEFT: 'LEFT';
OFFSET: 'OFFSET';
OVER: 'OVER';
PRECISION: 'PRECISION';
REMOVE: 'REMOVE';
RETURNING: 'RETURNING';
RIGHT: 'RIGHT';
UPDATE: 'UPDATE';
VARYING: 'VARYING';
WINDOW: 'WINDOW';
WITHIN: 'WITHIN';
WITHOUT: 'WITHOUT';

// ---- words that are names, but begin a construct of their own when '(' or a text follows ----

ASYMMETRIC: 'ASYMMETRIC';
CAST: 'CAST';
CUBE: 'CUBE';
DATE: 'DATE';
EXTRACT: 'EXTRACT';
GROUPING: 'GROUPING';
INTERVAL: 'INTERVAL';
JSON_OBJECT: 'JSON_OBJECT';
OVERLAY: 'OVERLAY';
POSITION: 'POSITION';
ROLLUP: 'ROLLUP';
SUBSTRING: 'SUBSTRING';
SYMMETRIC: 'SYMMETRIC';
TIME: 'TIME';
TIMESTAMP: 'TIMESTAMP';
TRIM: 'TRIM';
TRY_CAST: 'TRY_CAST';
UNNEST: 'UNNEST';

// ---- words that are names wherever a name may stand ----

ADD: 'ADD';
ALWAYS: 'ALWAYS';
ANALYZE: 'ANALYZE';
ASC: 'ASC';
AUTOINCREMENT: 'AUTOINCREMENT';
AUTO_INCREMENT: 'AUTO_INCREMENT';
BACKUP: 'BACKUP';
BACKUPS: 'BACKUPS';
BEGIN: 'BEGIN';
BOTH: 'BOTH';
CAPACITY: 'CAPACITY';
CASCADE: 'CASCADE';
COLUMN: 'COLUMN';
COMMENT_WORD: 'COMMENT';
COMMIT: 'COMMIT';
CONFLICT: 'CONFLICT';
CONSTRAINT: 'CONSTRAINT';
CURRENT: 'CURRENT';
DATABASE: 'DATABASE';
DAY: 'DAY';
DEFAULT: 'DEFAULT';
DESC: 'DESC';
DESCRIBE: 'DESCRIBE';
DO: 'DO';
END: 'END';
EXCLUDE: 'EXCLUDE';
EXCLUDED: 'EXCLUDED';
EXPLAIN: 'EXPLAIN';
FIRST: 'FIRST';
FOLLOWING: 'FOLLOWING';
FOR: 'FOR';
FORMAT: 'FORMAT';
FUNCTIONS: 'FUNCTIONS';
GENERATED: 'GENERATED';
GLOBAL: 'GLOBAL';
GROUPS: 'GROUPS';
HOT: 'HOT';
HOUR: 'HOUR';
IDENTITY: 'IDENTITY';
IF: 'IF';
INCLUDE: 'INCLUDE';
INCREMENT: 'INCREMENT';
INDEX: 'INDEX';
INDEXES: 'INDEXES';
JSON: 'JSON';
KEY: 'KEY';
KEYS: 'KEYS';
KEYS_ONLY: 'KEYS_ONLY';
LAST: 'LAST';
LEADING: 'LEADING';
LOCAL: 'LOCAL';
LOCKED: 'LOCKED';
MINUTE: 'MINUTE';
MODIFIED: 'MODIFIED';
MONTH: 'MONTH';
NEW: 'NEW';
NEXT: 'NEXT';
NO: 'NO';
NOTHING: 'NOTHING';
NOWAIT: 'NOWAIT';
NULLS: 'NULLS';
OF: 'OF';
OLD: 'OLD';
ONLY: 'ONLY';
OTHERS: 'OTHERS';
OUTER: 'OUTER';
PARTITION: 'PARTITION';
PLACING: 'PLACING';
PRECEDING: 'PRECEDING';
PRIMARY: 'PRIMARY';
PROJECTION: 'PROJECTION';
QUARTER: 'QUARTER';
RANGE: 'RANGE';
READ: 'READ';
RECURSIVE: 'RECURSIVE';
RELEASE: 'RELEASE';
RENAME: 'RENAME';
REPLACE: 'REPLACE';
RESTART: 'RESTART';
RESTORE: 'RESTORE';
RESTRICT: 'RESTRICT';
ROLLBACK: 'ROLLBACK';
ROW: 'ROW';
ROWS: 'ROWS';
SAVEPOINT: 'SAVEPOINT';
SCALING: 'SCALING';
SECOND: 'SECOND';
SEQUENCE: 'SEQUENCE';
SEQUENCES: 'SEQUENCES';
SETS: 'SETS';
SHARE: 'SHARE';
SHOW: 'SHOW';
SKIP_WORD: 'SKIP';
SORT: 'SORT';
START: 'START';
TABLE: 'TABLE';
TABLES: 'TABLES';
TEXT: 'TEXT';
TIES: 'TIES';
TO: 'TO';
TRAILING: 'TRAILING';
TRANSACTION: 'TRANSACTION';
TRUNCATE: 'TRUNCATE';
UNBOUNDED: 'UNBOUNDED';
UNIQUE: 'UNIQUE';
UPSERT: 'UPSERT';
VALUE: 'VALUE';
VIEW: 'VIEW';
VIEWS: 'VIEWS';
WAIT: 'WAIT';
WEEK: 'WEEK';
WORK: 'WORK';
WRITE: 'WRITE';
YEAR: 'YEAR';
ZONE: 'ZONE';

// ---- signs ----

LPAREN: '(';
RPAREN: ')';
LBRACKET: '[';
RBRACKET: ']';
LBRACE: '{';
RBRACE: '}';
SET_OPEN: '<<';
SET_CLOSE: '>>';
COMMA: ',';
DOT: '.';
DOT_STAR: '.' [ \t\r\n]* '*';
SEMICOLON: ';';
COLON: ':';
STAR: '*';
PLUS: '+';
MINUS: '-';
SLASH: '/';
PERCENT: '%';
CONCATENATE: '||';
ARROW: '->';
TEXT_ARROW: '->>';
DOUBLE_COLON: '::';
EQUAL: '=';
MATCHES: '~' | '~*' | '!~' | '!~*';
NOT_EQUAL: '<>' | '!=';
LESS: '<';
LESS_OR_EQUAL: '<=';
GREATER: '>';
GREATER_OR_EQUAL: '>=';
PARAMETER: '?';

// ---- literals and names ----

STRING: '\'' (~'\'' | '\'\'')* '\'';
BINARY: 'X\'' ~'\''* '\'';
INTEGER: DIGIT+;
DECIMAL: DIGIT+ '.' DIGIT* EXPONENT? | '.' DIGIT+ EXPONENT? | DIGIT+ EXPONENT;
NUMBERED_PARAMETER: '$' DIGIT+;
IDENTIFIER: NAME_START NAME_PART*;
QUOTED_NAME: '"' (~'"' | '""')* '"';

// ---- between the tokens ----

WHITE_SPACE: [ \t\r\n\f\u00A0\uFEFF]+ -> skip;
LINE_COMMENT: '--' ~[\r\n]* -> skip;
COMMENT: '/*' COMMENT_BODY? '*'+ '/' -> skip;
HINT_OPEN: '/*+' -> pushMode(HINTS);

// ---- what is not a token ----

NAME_AFTER_NUMBER: (DIGIT+ ('.' DIGIT*)? | '.' DIGIT+) NAME_START NAME_PART*;
UNTERMINATED_STRING: '\'' (~'\'' | '\'\'')*;
UNTERMINATED_NAME: '"' (~'"' | '""')*;
UNTERMINATED_COMMENT: '/*' COMMENT_BODY? '*'*;
UNKNOWN_SIGN: .;

fragment DIGIT: [0-9];
fragment EXPONENT: 'E' [+-]? DIGIT+;
fragment NAME_START: [\p{Alphabetic}_$];
fragment NAME_PART: [\p{Alphabetic}\p{Nd}_$];
// Does not begin with '+', which would make it a hint.
fragment COMMENT_BODY: (~[*+] | '*'+ ~[*/]) (~'*' | '*'+ ~[*/])*;

mode HINTS;

HINT_CLOSE: '*/' -> popMode;
HINT_WORD: [\p{Alphabetic}\p{Nd}_$.:\-]+;
HINT_QUOTED_NAME: '"' (~'"' | '""')+ '"' -> type(QUOTED_NAME);
HINT_LPAREN: '(' -> type(LPAREN);
HINT_RPAREN: ')' -> type(RPAREN);
HINT_SPACE: [ \t\r\n\f,]+ -> skip;
HINT_UNKNOWN_SIGN: . -> type(UNKNOWN_SIGN);
