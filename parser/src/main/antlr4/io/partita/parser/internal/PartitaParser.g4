/*
 * The language. Written so that one token decides nearly everywhere: no rule is left-recursive, operators of one kind
 * stand in flat lists (the tree builder groups them), and words that mean two things have been told apart before
 * (ContextualWords). Only brackets and CASE make the parser call itself, and their depth is bounded before it runs.
 * Labels spare the tree builder a search where most statements come by.
 */
parser grammar PartitaParser;

options {
    tokenVocab = PartitaLexer;
}

import Definitions, Sessions, Blocks;

text
    : statement SEMICOLON* EOF
    ;

statement
    : dataStatement
    | explain
    | copy
    | create
    | drop
    | alter
    | comment
    | refresh
    | checkTable
    | analyze
    | backup
    | restore
    | undo
    | show
    | describe
    | begin
    | setTransaction
    | setConstraints
    | commit
    | rollback
    | savepoint
    | release
    ;

dataStatement
    : query
    | write
    | truncate
    | repair
    | exists
    ;

explain
    : EXPLAIN ANALYZE? (LPAREN explainOption (COMMA explainOption)* RPAREN)? dataStatement
    ;

explainOption
    : FORMAT (TEXT | JSON | IDENTIFIER)
    | (ANALYZE | IDENTIFIER) truth = (TRUE | FALSE | ON | IDENTIFIER)?
    ;

// ---- queries ----

query
    : tables=with? body=queryBody order=orderBy? bounds=limits? (lock=locking after=limits?)?
    ;

locking
    : LOCK_FOR ((NO KEY)? UPDATE | KEY? SHARE) (OF identifier (COMMA identifier)*)?
      (NOWAIT | WAIT INTEGER | SKIP_WORD LOCKED)?
    ;

with
    : WITH hints? RECURSIVE? commonTable (COMMA commonTable)*
    ;

commonTable
    : identifier columnNames? AS (MATERIALIZED | NOT_MATERIALIZED)? QUERY_OPEN (query | insert | update | delete) RPAREN search? cycle?
    ;

search
    : SEARCH IDENTIFIER FIRST BY keys+=identifier (COMMA keys+=identifier)* SET column=identifier
    ;

cycle
    : CYCLE keys+=identifier (COMMA keys+=identifier)* SET mark=identifier (TO literal DEFAULT literal)? USING column=identifier
    ;

queryBody
    : queryTerm ((UNION | EXCEPT) (ALL | DISTINCT)? queryTerm)*
    ;

queryTerm
    : queryPrimary (INTERSECT (ALL | DISTINCT)? queryPrimary)*
    ;

queryPrimary
    : select
    | values
    | QUERY_OPEN query RPAREN
    ;

values
    : VALUES row (COMMA row)*
    ;

row
    : LPAREN expression (COMMA expression)* RPAREN
    | QUERY_OPEN query RPAREN
    ;

select
    : ( SELECT hinted=hints? (quantifier=(DISTINCT | ALL) | first=distinctOn)? (SELECT_VALUE value=expression | output=selectItems)
      | SELECT_NOTHING
      | PIVOT_QUERY hinted=hints? value=expression AT name=expression
      )
        source=from? condition=where? groups=groupBy? groupCondition=having? named=windows? kept=qualify?
    ;

distinctOn
    : DISTINCT_ON LPAREN expressions RPAREN
    ;

qualify
    : QUALIFY expression
    ;

selectItems
    : selectItem (COMMA selectItem)*
    ;

// Before .* only a name or a path means something; the tree builder sees to it.
selectItem
    : STAR
    | expression (DOT_STAR | AS anyName | bareAlias)?
    ;

from
    : FROM relation (COMMA relation)*
    ;

where
    : WHERE expression
    ;

groupBy
    : GROUP BY (ALL | groupItem (COMMA groupItem)* (GROUP_AS AS identifier)?)
    ;

groupItem
    : expression (KEY_AS identifier)?
    | LPAREN RPAREN
    | rollup
    | GROUPING SETS LPAREN groupingSet (COMMA groupingSet)* RPAREN
    ;

rollup
    : (ROLLUP | CUBE) (LPAREN expression (COMMA expression)* RPAREN | QUERY_OPEN query RPAREN)
    ;

groupingSet
    : expression
    | LPAREN RPAREN
    | rollup
    ;

having
    : HAVING expression
    ;

windows
    : WINDOW namedWindow (COMMA namedWindow)*
    ;

namedWindow
    : identifier AS window
    ;

orderBy
    : ORDER BY sortItem (COMMA sortItem)*
    ;

sortItem
    : expression (ASC | DESC)? (NULLS (FIRST | LAST))?
    ;

limits
    : limit offset?
    | offset (limit | fetch)?
    | fetch offset?
    | LIMIT_OPEN limit offset? RBRACE
    ;

limit
    : LIMIT (arithmetic | ALL)
    ;

offset
    : OFFSET arithmetic (ROW | ROWS)?
    ;

fetch
    : FETCH (FIRST | NEXT) count? (ROW | ROWS) (ONLY | WITH_TIES)
    ;

count
    : INTEGER
    | PARAMETER
    | parenthesized
    ;

hints
    : HINT_OPEN hint* HINT_CLOSE
    ;

hint
    : HINT_WORD (LPAREN (HINT_WORD | QUOTED_NAME)* RPAREN)?
    ;

// ---- relations ----

relation
    : relationPrimary (join | pivot | unpivot)*
    ;

pivot
    : PIVOT LPAREN aggregates+=pivotItem (COMMA aggregates+=pivotItem)* (FOR | LOCK_FOR) column=operand
      IN LPAREN cases+=pivotItem (COMMA cases+=pivotItem)* RPAREN (GROUP BY expressions)? RPAREN alias=tableAlias?
    ;

unpivot
    : UNPIVOT ((INCLUDE | EXCLUDE) NULLS)? LPAREN value=identifier (FOR | LOCK_FOR) name=identifier
      IN LPAREN pivotItem (COMMA pivotItem)* RPAREN RPAREN alias=tableAlias?
    ;

pivotItem
    : expression (AS (anyName | STRING) | IDENTIFIER | QUOTED_NAME)?
    ;

// Further conditions belong to the joins before it: a LEFT JOIN b JOIN c ON .. ON ..
join
    : (CROSS | NATURAL? joinKind?) JOIN relationPrimary joinCondition*
    ;

joinKind
    : INNER
    | (LEFT | RIGHT | FULL) OUTER?
    ;

joinCondition
    : ON expression
    | USING columnNames
    ;

relationPrimary
    : LATERAL? QUERY_OPEN query RPAREN (alias=tableAlias columnNames?)?
    | TABLE_FUNCTION arguments ORDINALITY? (alias=tableAlias columnNames?)? (AT ordinal=identifier)?
    | LPAREN inner=relation RPAREN (alias=tableAlias columnNames?)?
    | LBRACE IDENTIFIER inner=relation RBRACE
    | CHANGES LPAREN changed=identifier RPAREN (SINCE arithmetic)? FOLLOW? alias=tableAlias?
    | UNNEST LPAREN source=path RPAREN alias=tableAlias? (AT ordinal=identifier)?
    | source=path (call=arguments | subscript*) (alias=tableAlias columnNames?)? (AT ordinal=identifier)?
    | (RANGED_VALUE | UNPIVOT_VALUE) operand alias=tableAlias? (AT ordinal=identifier)?
    ;

tableAlias
    : AS identifier
    | bareAlias
    ;

// ---- expressions, the loosest operator first ----

expression
    : conjunction (OR conjunction)*
    ;

conjunction
    : NOT* predicate (AND NOT* predicate)*
    ;

predicate
    : arithmetic test*
    ;

test
    : (EQUAL | NOT_EQUAL | LESS | LESS_OR_EQUAL | GREATER | GREATER_OR_EQUAL) (
        arithmetic
        | (ANY | SOME | ALL) (QUERY_OPEN query RPAREN | LPAREN arithmetic RPAREN)
    )
    | MATCHES arithmetic
    | OVERLAPS parenthesized
    | IS NOT? (NULL | MISSING | TRUE | FALSE | DISTINCT FROM arithmetic | typeName)
    | NOT? (in | between | like)
    ;

in
    : IN (
        LPAREN expressions? RPAREN
        | LBRACKET expressions? RBRACKET
        | SET_OPEN expressions? SET_CLOSE
        | QUERY_OPEN query RPAREN
        | PARAMETER
        | collection subscript*
        )
    ;

between
    : BETWEEN (SYMMETRIC | ASYMMETRIC)? arithmetic AND arithmetic
    ;

like
    : (LIKE | ILIKE | SIMILAR_TO) (
        arithmetic (ESCAPE arithmetic | LBRACE ESCAPE arithmetic RBRACE)?
        | (ANY | SOME | ALL) LPAREN arithmetic RPAREN
    )
    ;

// The tree builder groups by precedence: * / % before + - before ||.
arithmetic
    : operand ((PLUS | MINUS | STAR | SLASH | PERCENT | CONCATENATE | OPERATOR) operand)*
    ;

// Signs, then a path, a call or another value, then steps into what it holds, then types that it is cast to.
operand
    : (PLUS | MINUS | BIT_NOT)* (valueName arguments? | literal | PARAMETER | primary) pathStep* castStep*
    ;

castStep
    : DOUBLE_COLON typeName
    | (ARROW | TEXT_ARROW | PATH_ARROW) (STRING | MINUS? INTEGER | PARAMETER | collection | parenthesized | list | cast)
    | subscript
    | AT_ZONE (literal | PARAMETER | collection | parenthesized)
    ;

subscript
    : SUBSCRIPT_OPEN (low=arithmetic (COLON high=arithmetic?)? | COLON high=arithmetic?) RBRACKET pathStep*
    | WILDCARD pathStep*
    ;

collection
    : valueName arguments? pathStep*
    ;

path
    : valueName pathStep*
    ;

// Every word is a name after a dot: ContextualWords has made it an IDENTIFIER.
pathStep
    : DOT (IDENTIFIER | QUOTED_NAME)
    | LBRACKET (INTEGER | STRING) RBRACKET
    ;

primary
    : parenthesized
    | QUERY_OPEN query RPAREN
    | exists
    | mapOrEscape
    | list
    | set
    | case
    | cast
    | extract
    | trim
    | substring
    | position
    | overlay
    | jsonObject
    | currentTime
    | nextValue
    ;

expressions
    : expression (COMMA expression)*
    ;

parenthesized
    : LPAREN expression (COMMA expression)* RPAREN
    ;

exists
    : EXISTS QUERY_OPEN query RPAREN
    ;

// ---- literals ----

literal
    : STRING
    | INTEGER
    | DECIMAL
    | BINARY
    | TRUE
    | FALSE
    | NULL
    | MISSING
    | (DATE | TIME | TIMESTAMP | ZONED_TIMESTAMP) STRING
    | INTERVAL (STRING | INTEGER) first=temporalField (FIELDS_TO last=temporalField)?
    | INTERVAL_TEXT STRING
    | TYPE_OF_TEXT STRING
    ;

temporalField
    : YEAR
    | QUARTER
    | MONTH
    | WEEK
    | DAY
    | HOUR
    | MINUTE
    | SECOND
    ;

// {'name': value, ..}, or one of JDBC's escapes: {d '..'}, {t '..'}, {ts '..'}, {fn f(..)}.
mapOrEscape
    : LBRACE (IDENTIFIER operand | mapEntry (COMMA mapEntry)*)? RBRACE
    ;

mapEntry
    : (STRING | COMPUTED_NAME arithmetic) COLON expression
    ;

list
    : LBRACKET expressions? RBRACKET
    ;

set
    : SET_OPEN expressions? SET_CLOSE
    ;

// ---- functions ----

arguments
    : (LPAREN argumentList INNER_NULL_TREATMENT? RPAREN | QUERY_OPEN query RPAREN) withinGroup? filter? (NULL_TREATMENT? over)?
    ;

argumentList
    : STAR
    | ((DISTINCT | ALL)? ARGUMENT_NAME? expression (COMMA ARGUMENT_NAME? expression)* (orderBy | TO unit=identifier)?)?
    ;

withinGroup
    : WITHIN GROUP LPAREN orderBy RPAREN
    ;

filter
    : FILTER LPAREN where RPAREN
    ;

over
    : OVER (identifier | window)
    ;

window
    : LPAREN identifier? (PARTITION BY expressions)? orderBy? frame? RPAREN
    ;

frame
    : (ROWS | RANGE | GROUPS) (BETWEEN frameBound AND frameBound | frameBound) exclusion?
    ;

exclusion
    : EXCLUDE (CURRENT ROW | GROUP | TIES | NO OTHERS)
    ;

frameBound
    : UNBOUNDED (PRECEDING | FOLLOWING)
    | CURRENT ROW
    | arithmetic (PRECEDING | FOLLOWING)
    ;

case
    : CASE expression? when+ (ELSE expression)? END
    ;

when
    : WHEN expression THEN expression
    ;

cast
    : (CAST | TRY_CAST) LPAREN expression AS typeName RPAREN
    ;

extract
    : EXTRACT LPAREN (identifier | STRING) FROM expression RPAREN
    ;

trim
    : TRIM LPAREN (LEADING | TRAILING | BOTH)? FROM expression (COMMA expression)? RPAREN
    | TRIM LPAREN (LEADING | TRAILING | BOTH)? expression ((FROM | COMMA) expression)? RPAREN
    | TRIM QUERY_OPEN query RPAREN
    ;

substring
    : SUBSTRING LPAREN expression (
        FROM expression (FOR expression)?
        | FOR expression (FROM expression)?
        | COMMA expression (COMMA expression)?
    ) RPAREN
    ;

position
    : POSITION LPAREN arithmetic (IN | COMMA) expression RPAREN
    ;

overlay
    : OVERLAY LPAREN expression (
        PLACING expression FROM expression (FOR expression)?
        | COMMA expression COMMA expression (COMMA expression)?
    ) RPAREN
    ;

jsonObject
    : JSON_OBJECT LPAREN (jsonEntry (COMMA jsonEntry)*)? RPAREN
    ;

jsonEntry
    : KEY? expression (VALUE | COLON | COMMA) expression
    ;

currentTime
    : (CURRENT_DATE | CURRENT_TIME | CURRENT_TIMESTAMP | LOCALTIME | LOCALTIMESTAMP) (LPAREN INTEGER? RPAREN)?
    ;

nextValue
    : NEXT_VALUE VALUE FOR identifier
    ;

// ---- writing ----

write
    : (WRITE_WITH RECURSIVE? commonTable (COMMA commonTable)*)? (insert | update | delete | merge)
    ;

insert
    : (INSERT | UPSERT | REPLACE) hints? IGNORE? INTO writtenTable (AS identifier)? insertSource onConflict? returning?
    ;

// An index here is an error with a text of its own.
writtenTable
    : identifier (DOT (IDENTIFIER | QUOTED_NAME))?
    ;

insertSource
    : VALUE expression
    | DEFAULT VALUES
    | columnNames? (OVERRIDING SYSTEM VALUE)? query
    ;

onConflict
    : ON (
        CONFLICT (parenthesized where? | ON CONSTRAINT identifier)? DO (NOTHING | REPLACE EXCLUDED? | UPDATE SET assignments changed=where?)
        | DUPLICATE KEY UPDATE assignments
    )
    ;

update
    : UPDATE hints? writtenTable tableAlias? updateClause+ from? where? returning?
    | UPDATE_FROM writtenTable tableAlias? where? updateClause+ returning?
    ;

updateClause
    : SET assignments
    | REMOVE removal (COMMA removal)*
    ;

removal
    : path subscript*
    ;

assignments
    : assignment (COMMA assignment)*
    ;

assignment
    : path subscript* EQUAL expression
    | LPAREN path (COMMA path)* RPAREN EQUAL (ROW? parenthesized | QUERY_OPEN query RPAREN)
    ;

delete
    : DELETE hints? FROM writtenTable tableAlias? using? where? returning?
    ;

using
    : USING relation (COMMA relation)*
    ;

// The second form is H2's, an upsert by the key. After a join, the last condition is that of the MERGE.
merge
    : MERGE hints? INTO writtenTable (
        tableAlias? USING relationPrimary (ON expression | join+) mergeClause+
        | listed=columnNames? (MERGE_KEY key=columnNames)? query
    )
    ;

mergeClause
    : WHEN NOT? MATCHED (AND expression)? THEN (UPDATE SET assignments | DELETE | INSERT (columnNames? VALUES row | DEFAULT VALUES) | DO NOTHING)
    ;

returning
    : RETURNING ((ALL | MODIFIED) (OLD | NEW))? selectItems
    ;

truncate
    : TRUNCATE TABLE? identifier (COMMA identifier)* (RESTART IDENTITY)? dependents?
    ;

copy
    : COPY (table=identifier columnNames? | QUERY_OPEN query RPAREN) (FROM | TO) channel=(IDENTIFIER | STRING) WITH?
      (LPAREN copyOption (COMMA copyOption)* RPAREN | bareCopyOption*)
    ;

copyOption
    : anyName (STRING | INTEGER | STAR | anyName | columnNames)?
    ;

bareCopyOption
    : (identifier | NULL) (AS? STRING)?
    ;

// ---- types ----

// The words and the numbers; which of them are types is for the binder to say.
typeName
    : typeWord (PRECISION | VARYING | SET)? (LPAREN INTEGER (COMMA INTEGER)* IDENTIFIER? RPAREN)? ((WITH | WITHOUT) TIME ZONE)? ARRAY_BRACKETS?
    ;

typeWord
    : IDENTIFIER
    | QUOTED_NAME
    | plainWord
    | constructWord
    ;

// ---- everything else ----

backup
    : BACKUP (TABLE identifier | DATABASE) (AS STRING)?
    ;

restore
    : RESTORE TABLE sources+=identifier AS targets+=identifier (COMMA sources+=identifier AS targets+=identifier)*
        (AT RESTORE_TIME? arithmetic | FROM BACKUP STRING?)?
    ;

show
    : SHOW TABLES (LIKE STRING)?
    | SHOW FUNCTIONS (LIKE STRING)?
    | SHOW INDEXES ((FROM | ON | IN) identifier)?
    | SHOW VIEWS (LIKE STRING)?
    | SHOW SEQUENCES
    | SHOW NODES
    | SHOW (JOBS | JOB identifier)
    | SHOW BACKUPS ((FROM | FOR | OF) identifier)?
    | SHOW (CAPACITY | HOT KEYS | PARTITIONS | SCALING | REPLICAS | MIRRORS | STATISTICS) ((FROM | FOR | OF)? identifier)?
    | SHOW ENTITIES (FROM | FOR | OF)? identifier
    | SHOW CREATE (TABLE | MATERIALIZED? VIEW) identifier
    ;

undo
    : UNDO hints? JOB identifier
    ;

analyze
    : ANALYZE (identifier (COMMA identifier)*)?
    ;

describe
    : (DESCRIBE | DESC) TABLE? identifier
    ;

begin
    : (BEGIN (TRANSACTION | WORK)? | START TRANSACTION) modes?
    ;

setTransaction
    : SET_TRANSACTION TRANSACTION modes
    ;

modes
    : transactionMode (COMMA? transactionMode)*
    ;

// A transaction that only reads never has a conflict, so each is deferrable.
transactionMode
    : isolation
    | READ (ONLY | WRITE)
    | NOT? DEFERRABLE
    ;

isolation
    : ISOLATION LEVEL (SERIALIZABLE | REPEATABLE READ | READ (COMMITTED | UNCOMMITTED))
    ;

commit
    : COMMIT (TRANSACTION | WORK)? (AND NO? CHAIN)?
    ;

rollback
    : ROLLBACK (TRANSACTION | WORK)? (TO SAVEPOINT? identifier | AND NO? CHAIN)?
    ;

savepoint
    : SAVEPOINT identifier
    ;

release
    : RELEASE SAVEPOINT? identifier
    ;

// ---- names ----

columnNames
    : LPAREN identifier (COMMA identifier)* RPAREN
    ;

identifier
    : IDENTIFIER
    | QUOTED_NAME
    | plainWord
    | clauseWord
    | constructWord
    ;

// Where a value may stand, the words of constructs are names only as ContextualWords leaves them.
valueName
    : IDENTIFIER
    | QUOTED_NAME
    | plainWord
    | clauseWord
    ;

bareAlias
    : IDENTIFIER
    | QUOTED_NAME
    | plainWord
    | constructWord
    ;

anyName
    : IDENTIFIER
    | QUOTED_NAME
    | plainWord
    | clauseWord
    | constructWord
    | reservedWord
    ;

plainWord
    : ADD | ALWAYS | ANALYZE | ASC | AUTOINCREMENT | AUTO_INCREMENT | BEGIN | BOTH | CASCADE | COLUMN
    | COMMIT | COMMITTED | CONFLICT | CONSTRAINT | CURRENT | DAY | DEFAULT | DESC | DESCRIBE | DO | END
    | EXCLUDE | EXCLUDED | EXPLAIN | FIRST | FOLLOWING | FOR | FORMAT | FUNCTIONS | GENERATED | GLOBAL
    | GROUPS | HOUR | IDENTITY | IF | INCLUDE | INCREMENT | INDEX | INDEXES | ISOLATION | JSON | KEY
    | KEYS | KEYS_ONLY | LAST | LEADING | LEVEL | LOCAL | MINUTE | MODIFIED | MONTH | NEW | NEXT | NO
    | NOTHING | NULLS | OLD | ONLY | OTHERS | OUTER | PARTITION | PLACING | PRECEDING | PRIMARY
    | PROJECTION | QUARTER | RANGE | READ | RECURSIVE | RELEASE | RENAME | REPEATABLE | REPLACE
    | RESTART | RESTRICT | ROLLBACK | ROW | ROWS | SAVEPOINT | SECOND | SEQUENCE | SEQUENCES
    | SERIALIZABLE | SETS | SHOW | SORT | START | TABLE | TABLES | TEXT | TIES | TO | TRAILING
    | TRANSACTION | TRUNCATE | UNBOUNDED | UNCOMMITTED | UNIQUE | UPSERT | VALUE | VIEW | VIEWS | WEEK
    | WORK | WRITE | YEAR | ZONE
    | BACKUP | BACKUPS | DATABASE | RESTORE | COMMENT_WORD | LOCKED | NOWAIT | OF | SHARE | SKIP_WORD | WAIT
    | CAPACITY | ENTITIES | HOT | NODES | PARTITIONS | SCALING | REPLICA | REPLICAS | STATISTICS
    | ACTION | AFTER | CACHE | CACHED | CHANGE | CHARACTER | CHARSET | CHECK | COLLATE | CONCURRENTLY
    | CONSTRAINTS | CYCLE | DATA | DEFERRABLE | DUPLICATE | ENFORCED | ENGINE | ENUM | FOREIGN | IGNORE
    | INITIALLY | LARGE | MATCH | MATCHED | MAXVALUE | MEMORY | MERGE | MINVALUE | MODIFY | NAME | NOCACHE
    | NOCYCLE | OBJECT | OVERRIDING | OWNED | REFERENCES | ROW_FORMAT | SYSTEM | TABLESPACE | TYPE | UNLOGGED
    | UNSIGNED | VALID | VALIDATE
    | BEFORE | DEFERRED | DISABLE | DOMAIN | ENABLE | EXCLUDING | EXPRESSION | IMMEDIATE | INCLUDING | TRIGGER
    ;

clauseWord
    : ALTER | AT | BY | CREATE | DELETE | DROP | ESCAPE | FETCH | FILTER | FULL | ILIKE | INSERT
    | INTO | LEFT | OFFSET | OVER | PRECISION | REMOVE | RETURNING | RIGHT | UPDATE | VARYING
    | WINDOW | WITHIN | WITHOUT
    ;

constructWord
    : ASYMMETRIC | CAST | CUBE | DATE | EXTRACT | GROUPING | INTERVAL | JSON_OBJECT | OVERLAY
    | POSITION | ROLLUP | SUBSTRING | SYMMETRIC | TIME | TIMESTAMP | TRIM | TRY_CAST | UNNEST
    ;

reservedWord
    : ALL | AND | ANY | AS | BETWEEN | CASE | CROSS | CURRENT_DATE | CURRENT_TIME | CURRENT_TIMESTAMP
    | DISTINCT | ELSE | EXCEPT | EXISTS | FALSE | FROM | GROUP | HAVING | IN | INNER | INTERSECT
    | IS | JOIN | LIKE | LIMIT | LOCALTIME | LOCALTIMESTAMP | MISSING | NATURAL | NOT | NULL | ON
    | OR | ORDER | SELECT | SET | SOME | THEN | TRUE | UNION | USING | VALUES | WHEN | WHERE | WITH
    ;
