databaseChangeLog:
  - property: {name: document, value: jsonb, dbms: postgresql}
  - changeSet:
      id: 1
      author: ada
      changes:
        - createTable:
            schemaName: public
            tableName: NOTES
            columns:
              - column: {name: ID, type: bigint, autoIncrement: true, constraints: {primaryKey: true}}
              - column: {name: lastBody, type: "${document}"}
              - column: {name: PARENT, type: bigint, constraints: {foreignKeyName: FK_PARENT, references: NOTES(ID)}}
        - createIndex: {indexName: BY_PARENT, tableName: NOTES, columns: [column: {name: PARENT}]}
  - changeSet:
      id: 2
      author: ada
      dbms: postgresql
      preConditions:
        - tableExists: {tableName: NOTES}
        - tableExists: {schemaName: public, tableName: notes}
        - columnExists: {tableName: NOTES, columnName: lastBody}
        - indexExists: {tableName: NOTES, indexName: BY_PARENT}
        - primaryKeyExists: {tableName: NOTES}
        - foreignKeyConstraintExists: {foreignKeyTableName: NOTES, foreignKeyName: FK_PARENT}
      changes:
        - sql: {sql: "INSERT INTO notes (\"lastBody\") VALUES ('{\"a\": 1}')"}
