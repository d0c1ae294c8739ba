databaseChangeLog:
  - changeSet:
      id: renames
      author: ada
      changes:
        - createTable:
            tableName: customers
            columns:
              - column: {name: id, type: int, remarks: from the start, constraints: {primaryKey: true}}
              - column: {name: name, type: varchar(20)}
        - createView: {viewName: all_customers, selectQuery: SELECT id FROM customers}
        - createSequence: {sequenceName: customer_ids, startValue: 7}
        - renameTable: {oldTableName: customers, newTableName: clients}
        - renameView: {oldViewName: all_customers, newViewName: all_clients}
        - renameSequence: {oldSequenceName: customer_ids, newSequenceName: client_ids}
        - setTableRemarks: {tableName: clients, remarks: "Ada's buyers"}
        - setColumnRemarks: {tableName: clients, columnName: name, remarks: as invoiced}
