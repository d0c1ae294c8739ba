databaseChangeLog:
  - changeSet:
      id: 1
      author: ada
      changes:
        - createSequence: {sequenceName: numbers, startValue: 10}
        - createTable:
            tableName: owners
            columns:
              - column: {name: id, type: int, autoIncrement: true, constraints: {primaryKey: true}}
              - column: {name: mail, type: varchar(40)}
        - createTable:
            tableName: pets
            columns:
              - column: {name: id, type: int, defaultValueSequenceNext: numbers}
              - column: {name: keeper, type: int}
        - addPrimaryKey: {tableName: pets, columnNames: id}
        - renameColumn: {tableName: pets, oldColumnName: keeper, newColumnName: owner}
        - modifyDataType: {tableName: owners, columnName: mail, newDataType: varchar(80)}
        - addNotNullConstraint: {tableName: owners, columnName: mail}
        - addUniqueConstraint: {tableName: owners, columnNames: mail, constraintName: one_mail}
        - addForeignKeyConstraint:
            constraintName: kept_by
            baseTableName: pets
            baseColumnNames: owner
            referencedTableName: owners
            referencedColumnNames: id
            onDelete: CASCADE
  - changeSet:
      id: 2
      author: ada
      preConditions:
        - sequenceExists: {sequenceName: numbers}
        - foreignKeyConstraintExists: {foreignKeyTableName: pets, foreignKeyName: kept_by}
        - uniqueConstraintExists: {tableName: owners, constraintName: one_mail}
      changes:
        - sql: "INSERT INTO owners (mail) VALUES ('ada'); INSERT INTO pets (owner) VALUES (1)"
