"""Prints what psycopg 2 reads. The variables of libpq name the server."""

import datetime
import decimal
import io

import psycopg2
import psycopg2.extras

connection = psycopg2.connect("")
cursor = connection.cursor()
print(psycopg2.extras.HstoreAdapter.get_oids(connection))

for table in ("customers", "orders"):
    cursor.execute(f"SELECT * FROM {table} ORDER BY 1, 2")
    print([column.name for column in cursor.description])
    for row in cursor:
        print([bytes(value) if isinstance(value, memoryview) else value for value in row])

cursor.execute(
    "INSERT INTO orders (customer, number, total, placed, receipt) VALUES (%s, %s, %s, %s, %s) RETURNING total, placed",
    (2, 1, decimal.Decimal("1.5"), datetime.datetime(2026, 1, 2, 3, 4), b"\x01'"),
)
print(cursor.statusmessage, cursor.fetchall())
cursor.execute("SELECT name FROM customers WHERE id = ANY(%s) AND name IN %s", ([1, 2], ("O'Neil", "x")))
print(cursor.fetchall())
cursor.copy_from(io.StringIO("1\tone\n2\t\\N\n"), "Notes")
with connection.cursor("in_parts") as named:
    named.execute('SELECT * FROM "Notes" ORDER BY 1')
    print(named.fetchmany(1), named.fetchall())

for statement in ("INSERT INTO orders (customer, number) VALUES (9, 1)", "SELECT 1"):
    try:
        cursor.execute(statement)
    except psycopg2.Error as error:
        print(type(error).__name__)
connection.rollback()
cursor.execute("SELECT count(*), sum(total) FROM orders")
print(cursor.fetchall())
