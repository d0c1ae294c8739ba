"""Prints what psqlODBC lists and reads. The variables of libpq name the server."""

import os

import pyodbc

SOURCE = "Driver=PostgreSQL Unicode;Server={PGHOST};Port={PGPORT};Database={PGDATABASE};Uid={PGUSER};Pwd={PGPASSWORD}"
# The further columns of SQLColumns are the driver's own, and have OIDs.
STANDARD_COLUMNS = 18


def show(rows):
    for row in rows:
        print(row[:STANDARD_COLUMNS])


connection = pyodbc.connect(SOURCE.format(**os.environ))
cursor = connection.cursor()
show(cursor.tables())
for table in ("customers", "orders", "Notes", "buyers"):
    show(cursor.columns(table))
    show(cursor.primaryKeys(table))
    show(cursor.foreignKeys(table))
    show(cursor.foreignKeys(foreignTable=table))
    show(cursor.statistics(table))
show(cursor.execute("SELECT * FROM orders WHERE customer = ? ORDER BY number", 1))
show(cursor.execute("SELECT {fn lcase(email)}, born FROM customers WHERE name = ? AND born < {d '2000-01-01'}", "Zoë"))
print(cursor.execute('INSERT INTO "Notes" VALUES (?, ?)', 1, "one").rowcount)
connection.rollback()
show(cursor.execute('SELECT count(*) FROM "Notes"'))
