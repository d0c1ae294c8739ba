/*
 * The body of DO. BlockWords has made a name of every word that has no meaning here. The SQL in it stays a run of tokens, which is
 * prepared as a statement of its own when the block reaches it.
 */
parser grammar Blocks;

blockText
    : block SEMICOLON? EOF
    ;

block
    : blockLabel? (DECLARE variable*)* BEGIN steps (EXCEPTION handler+)? END closing=blockName?
    ;

blockLabel
    : SET_OPEN blockName SET_CLOSE
    ;

variable
    : blockName variableType ((COLON? EQUAL | DEFAULT) code)? SEMICOLON
    ;

variableType
    : ~(COLON | EQUAL | DEFAULT | SEMICOLON)+
    ;

handler
    : WHEN handled (OR handled)* THEN steps
    ;

handled
    : IDENTIFIER STRING?
    ;

steps
    : (step SEMICOLON)*
    ;

step
    : block
    | ifStep
    | loopStep
    | exitStep
    | raiseStep
    | executeStep
    | diagnosticsStep
    | assignmentStep
    | sqlStep
    | PERFORM code
    | RETURN
    | NULL
    ;

ifStep
    : IF guard THEN steps (ELSIF guard THEN steps)* (ELSE steps)? END IF
    ;

// The tree builder tells a range of numbers from a query, because the lexer reads its two dots as parts of numbers.
loopStep
    : blockLabel? (WHILE guard | FOR blockTargets IN guard)? LOOP steps END LOOP closing=blockName?
    ;

exitStep
    : (EXIT | CONTINUE) blockName? (WHEN code)?
    ;

raiseStep
    : RAISE EXCEPTION? IDENTIFIER* STRING? (COMMA blockArgument)* (USING raiseOption (COMMA raiseOption)*)?
    ;

raiseOption
    : IDENTIFIER COLON? EQUAL blockArgument
    ;

executeStep
    : EXECUTE blockArgument (INTO STRICT? blockTargets)? (USING blockArgument (COMMA blockArgument)*)?
    ;

diagnosticsStep
    : GET IDENTIFIER+ COLON? EQUAL IDENTIFIER
    ;

assignmentStep
    : blockName COLON? EQUAL code
    ;

sqlStep
    : IDENTIFIER (~(COLON | EQUAL | DOT | LBRACKET | SEMICOLON) code?)?
    | LPAREN code
    ;

blockTargets
    : blockName (COMMA blockName)*
    ;

blockName
    : IDENTIFIER
    | QUOTED_NAME
    ;

code
    : ~SEMICOLON+
    ;

guard
    : (enclosed | ~(THEN | LOOP | LPAREN | RPAREN | LBRACKET | RBRACKET | CASE | END | SEMICOLON))+
    ;

blockArgument
    : (enclosed | ~(COMMA | USING | INTO | LPAREN | RPAREN | LBRACKET | RBRACKET | CASE | END | SEMICOLON))+
    ;

enclosed
    : (LPAREN | LBRACKET | CASE) (enclosed | ~(LPAREN | RPAREN | LBRACKET | RBRACKET | CASE | END | SEMICOLON))* (RPAREN | RBRACKET | END)
    ;
