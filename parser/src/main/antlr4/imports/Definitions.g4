/*
 * The statements that define tables, indexes, views and sequences, with the spellings of PostgreSQL, H2 and MySQL. The
 * tree builders reduce all spellings of one thing to one node.
 */
parser grammar Definitions;

create
    : CREATE (createTable | createMaterializedView | createIndex | createView | createSequence | createType | createDatabase)
    ;

drop
    : DROP (TABLE | MATERIALIZED VIEW) ifExists? identifier (COMMA identifier)* ifExists? dependents?
    | DROP INDEX CONCURRENTLY? ifExists? identifier (ON identifier | (COMMA identifier)+)? dependents?
    | DROP (VIEW | SEQUENCE) ifExists? identifier (COMMA identifier)* ifExists? dependents?
    | DROP (TYPE | DOMAIN) ifExists? identifier (COMMA identifier)* dependents?
    | DROP DATABASE ifExists? identifier (WITH? LPAREN force=IDENTIFIER RPAREN)?
    | DROP BACKUP ifExists? STRING
    | DROP JOB ifExists? identifier
    ;

dependents
    : CASCADE CONSTRAINTS?
    | RESTRICT
    ;

alter
    : ALTER (TABLE | MATERIALIZED VIEW) ifExists? ONLY? identifier alteration (COMMA alteration)*
    | ALTER SEQUENCE ifExists? identifier (numbering | RENAME TO identifier)
    | ALTER (INDEX | VIEW) ifExists? identifier (RENAME TO identifier | SET LPAREN option (COMMA option)* RPAREN)
    | ALTER (TYPE | DOMAIN) identifier (RENAME TO identifier | labelChange | domainChange)
    | RENAME TABLE identifier TO identifier
    ;

comment
    : COMMENT_WORD ON
      ((TABLE | MATERIALIZED VIEW) table = identifier | COLUMN table = identifier DOT ofColumn = identifier | CONSTRAINT ofConstraint = identifier ON table = identifier)
      IS (STRING | NULL)
    ;

checkTable
    : CHECK (TABLE identifier | hints? VIEW identifier where?)
    ;

repair
    : REPAIR hints? VIEW identifier where?
    ;

ifNotExists
    : IF NOT EXISTS
    ;

ifExists
    : IF EXISTS
    ;

createDatabase
    : DATABASE ifNotExists? identifier WITH? databaseOption*
    ;

databaseOption
    : name=identifier LIMIT? EQUAL? (STRING | signedInteger | TRUE | FALSE | value=identifier)
    ;

// ---- tables ----

createTable
    : (CACHED | MEMORY | UNLOGGED | (GLOBAL | LOCAL)? TEMPORARY_WORD)? TABLE ifNotExists? identifier (
        LPAREN tableElement (COMMA tableElement)* RPAREN (COMMA? foreignOption)* withOptions? onCommit?
        | columnNames? withOptions? onCommit? AS query (WITH NO? DATA)?
    )
    ;

onCommit
    : ON COMMIT (DROP | (DELETE | IDENTIFIER) ROWS)
    ;

tableElement
    : tableConstraint
    | indexDeclaration
    | columnDeclaration
    | likeTable
    ;

likeTable
    : LIKE identifier likeOption*
    ;

likeOption
    : (INCLUDING | EXCLUDING) (ALL | identifier)
    ;

withOptions
    : WITH LPAREN option (COMMA option)* RPAREN
    ;

option
    : identifier EQUAL operand
    ;

foreignOption
    : AUTO_INCREMENT EQUAL? INTEGER
    | COMMENT_WORD EQUAL? STRING
    | DEFAULT? (collation | (ENGINE | ROW_FORMAT | TABLESPACE) EQUAL? identifier)
    ;

collation
    : (COLLATE | CHARSET | CHARACTER SET) EQUAL? (identifier (DOT identifier)? | STRING)
    ;

// ---- columns ----

columnDeclaration
    : identifier columnType columnConstraint*
    ;

columnType
    : ENUM LPAREN STRING (COMMA STRING)* RPAREN
    | ANY (LPAREN INTEGER RPAREN)?
    | typeName (LARGE OBJECT)? UNSIGNED?
    ;

columnConstraint
    : (CONSTRAINT identifier)? (
        keyRole
        | UNIQUE KEY? uniqueNulls? constraintState*
        | references
        | check
        | NOT? NULL
        | DEFAULT arithmetic
        | identity
    )
    | (GENERATED ALWAYS)? AS computed=parenthesized storage=IDENTIFIER?
    | COMMENT_WORD STRING
    | ON UPDATE operand
    | collation
    ;

keyRole
    : PARTITION KEY
    | SORT KEY
    | PRIMARY KEY
    ;

identity
    : GENERATED (ALWAYS | BY DEFAULT) AS IDENTITY (LPAREN numbering RPAREN)?
    | IDENTITY
    | AUTO_INCREMENT
    | AUTOINCREMENT
    ;

// ---- constraints ----

tableConstraint
    : (CONSTRAINT ifNotExists? name=identifier?)? (
        PRIMARY KEY indexMethod? indexColumns indexMethod? (INCLUDE columnNames)? constraintState*
        | UNIQUE uniqueNulls? (KEY | INDEX)? index=identifier? indexMethod? indexColumns indexMethod? (INCLUDE columnNames)? constraintState*
        | FOREIGN KEY index=identifier? columnNames references
        | check
    )
    ;

check
    : CHECK parenthesized constraintState*
    ;

references
    : REFERENCES identifier columnNames? (MATCH (FULL | identifier))? (ON (DELETE | UPDATE) referentialAction)* constraintState*
    ;

referentialAction
    : CASCADE
    | RESTRICT
    | NO ACTION
    | SET (NULL | DEFAULT)
    ;

constraintState
    : NOT? (DEFERRABLE | ENFORCED)
    | INITIALLY (DEFERRED | IMMEDIATE)
    | NOT VALID
    ;

uniqueNulls
    : NULLS NOT? DISTINCT
    ;

setConstraints
    : SET_CONSTRAINTS CONSTRAINTS (ALL | identifier (COMMA identifier)*) (DEFERRED | IMMEDIATE)
    ;

// ---- indexes ----

createIndex
    : UNIQUE? (GLOBAL | LOCAL)? INDEX CONCURRENTLY? ifNotExists? name=identifier? indexMethod? ON ONLY? table=identifier indexBody where?
    ;

indexDeclaration
    : ((GLOBAL | LOCAL)? INDEX | KEY) identifier? indexBody
    ;

indexBody
    : indexMethod? indexColumns indexMethod? projection? uniqueNulls? withOptions?
    ;

indexMethod
    : USING identifier
    ;

indexColumns
    : LPAREN indexColumn (COMMA indexColumn)* RPAREN
    ;

// A direction and a class of operators are read as a type, and the length of a prefix as the argument of a call.
indexColumn
    : (valueName arguments | identifier | primary) (keyRole | typeName keyRole?)? (ASC | DESC)? (NULLS (FIRST | LAST))?
    ;

projection
    : PROJECTION (ALL | KEYS | KEYS_ONLY | INCLUDE columnNames)
    | INCLUDE columnNames
    ;

// ---- changes of a table ----

alteration
    : (ADD | DROP) REPLICA STRING
    | DETACH MIRROR FORCE?
    | ADD (CONSTRAINT named=identifier)? (UNIQUE | PRIMARY KEY) USING INDEX adopted=identifier
    | ADD tableConstraint
    | ADD indexDeclaration
    | ADD COLUMN? ifNotExists? (columnDeclaration place? | LPAREN columnDeclaration (COMMA columnDeclaration)* RPAREN)
    | ALTER INDEX identifier SET LPAREN option (COMMA option)* RPAREN
    | ALTER CONSTRAINT identifier constraintState+
    | ALTER COLUMN? identifier columnChange
    | (MODIFY COLUMN? | CHANGE COLUMN? identifier) columnDeclaration place?
    | DROP (INDEX | KEY) ifExists? identifier
    | DROP (PRIMARY KEY | (CONSTRAINT | FOREIGN KEY | CHECK) ifExists? identifier) dependents?
    | DROP COLUMN? ifExists? (identifier (COMMA identifier)* | columnNames) dependents?
    | (DISABLE | ENABLE) TRIGGER ALL
    | VALIDATE CONSTRAINT identifier
    | SET (LPAREN option (COMMA option)* RPAREN | option (COMMA option)*)
    | RESET_OPTIONS LPAREN identifier (COMMA identifier)* RPAREN
    | RENAME TO identifier
    | RENAME (CONSTRAINT | INDEX | KEY | COLUMN)? identifier TO identifier
    | foreignOption+
    ;

columnChange
    : SET DEFAULT arithmetic
    | DROP DEFAULT
    | (SET | DROP) NOT NULL
    | SET NULL
    | ADD identity
    | DROP (IDENTITY | EXPRESSION) ifExists?
    | RESTART (WITH? signedInteger)?
    | SET GENERATED (ALWAYS | BY DEFAULT)
    | RENAME TO identifier
    | (SET DATA)? TYPE columnType collation? (USING expression)?
    | columnType (NOT? NULL)?
    ;

place
    : FIRST
    | AFTER identifier
    ;

// ---- enums and domains ----

createType
    : TYPE identifier AS ENUM LPAREN (STRING (COMMA STRING)*)? RPAREN
    | DOMAIN identifier AS? columnType columnConstraint*
    ;

domainChange
    : SET DEFAULT arithmetic
    | DROP DEFAULT
    | (SET | DROP) NOT NULL
    | ADD (CONSTRAINT identifier)? check
    | DROP CONSTRAINT ifExists? identifier dependents?
    | RENAME CONSTRAINT identifier TO identifier
    | VALIDATE CONSTRAINT identifier
    ;

labelChange
    : ADD VALUE ifNotExists? STRING ((BEFORE | AFTER) STRING)?
    | RENAME VALUE STRING TO STRING
    ;

// ---- views and sequences ----

createView
    : (OR REPLACE)? TEMPORARY_WORD? VIEW ifNotExists? identifier columnNames? AS query viewRules? checkOption?
    ;

createMaterializedView
    : MATERIALIZED VIEW ifNotExists? identifier columnNames? withOptions? AS query (WITH NO? DATA)?
    ;

refresh
    : REFRESH MATERIALIZED VIEW CONCURRENTLY? identifier (WITH NO? DATA)?
    ;

viewRules
    : RULES IDENTIFIER LPAREN (viewRule (COMMA viewRule)*)? RPAREN
    ;

viewRule
    : RULE_CHECK LPAREN expression RPAREN
    | identifier (EQUAL expression (WHEN expression)? rely=IDENTIFIER? | UNEXPLAINED | (ANY | typeName) rulePart* | rulePart+)
    ;

rulePart
    : (DEFAULT | ON UPDATE | STORED_AS AS) expression
    ;

checkOption
    : WITH reach=identifier? CHECK word=identifier
    ;

createSequence
    : SEQUENCE ifNotExists? identifier numbering?
    ;

numbering
    : (numberingOption COMMA?)+
    ;

numberingOption
    : (START WITH? | INCREMENT BY? | MINVALUE | MAXVALUE | CACHE) signedInteger
    | RESTART (WITH? signedInteger)?
    | NO (MINVALUE | MAXVALUE | CACHE | CYCLE)
    | CYCLE
    | NOCYCLE
    | NOCACHE
    | AS typeWord
    | OWNED BY identifier (DOT identifier)?
    | SEQUENCE NAME identifier
    ;

signedInteger
    : MINUS? INTEGER
    ;
