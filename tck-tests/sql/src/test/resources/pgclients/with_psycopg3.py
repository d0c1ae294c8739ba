"""Prints what psycopg 3 reads. The variables of libpq name the server."""

import datetime
import decimal
import uuid

import psycopg
from psycopg.types import TypeInfo
from psycopg.types.enum import EnumInfo
from psycopg.types.json import Jsonb

connection = psycopg.connect("", autocommit=True)
print(TypeInfo.fetch(connection, "numeric"), TypeInfo.fetch(connection, "hstore"))
print(EnumInfo.fetch(connection, "mood").labels)

print(connection.execute("SELECT indkey FROM pg_index WHERE indexrelid = 'by_time'::regclass", binary=True).fetchall())

for binary in (False, True):
    for query in ("SELECT id, name, active, born, tags, profile FROM customers", "SELECT * FROM orders"):
        cursor = connection.execute(query + " ORDER BY 1, 2", binary=binary)
        print([(column.name, column.type_code) for column in cursor.description])
        print(cursor.fetchall())

with connection.transaction(force_rollback=True):
    cursor = connection.cursor()
    cursor.executemany(
        "INSERT INTO orders (customer, number, total, placed, token) VALUES (2, %s, %s, %s, %s)",
        [(n, decimal.Decimal(n) / 4, datetime.datetime(2026, 1, n), uuid.UUID(int=n)) for n in range(1, 9)],
    )
    print(cursor.execute("SELECT total, placed, token FROM orders WHERE number = ANY(%s) ORDER BY 1", [[3, 8]]).fetchall())
    cursor.execute("UPDATE customers SET profile = %s, tags = %s WHERE id = %s RETURNING profile, tags", (Jsonb([1]), ["x"], 2))
    print(cursor.fetchall())
    with cursor.copy('COPY "Notes" FROM STDIN') as copy:
        copy.write_row((1, "a\tb"))
    try:
        with connection.transaction():
            cursor.execute("INSERT INTO orders (customer, number) VALUES (1, 1)")
    except psycopg.Error as error:
        print(type(error).__name__)
    print(cursor.execute('SELECT * FROM "Notes"').fetchall())
print(connection.execute("SELECT count(*) FROM orders").fetchall())
