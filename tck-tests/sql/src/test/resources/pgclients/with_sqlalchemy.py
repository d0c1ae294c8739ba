"""Prints what SQLAlchemy reflects. The variables of libpq name the server."""

import pprint
import warnings

import sqlalchemy

warnings.simplefilter("ignore", sqlalchemy.exc.SAWarning)
engine = sqlalchemy.create_engine("postgresql+psycopg2://")
inspector = sqlalchemy.inspect(engine)
print(inspector.default_schema_name, inspector.get_schema_names(), inspector.get_enums())
print(inspector.get_view_names(), sorted(inspector.get_sequence_names()))
print(inspector.has_table("orders"), inspector.has_table("nowhere"))

for table in sorted(inspector.get_table_names()) + ["buyers"]:
    print(table, inspector.get_pk_constraint(table), inspector.get_table_comment(table))
    for listing in ("columns", "foreign_keys", "indexes", "unique_constraints", "check_constraints"):
        for entry in getattr(inspector, "get_" + listing)(table):
            # The sequence of an identity column has the range of BIGINT in Partita.
            for limit in ("minvalue", "maxvalue"):
                entry.get("identity", {}).pop(limit, None)
            print(" ", pprint.pformat(entry, width=1000))

metadata = sqlalchemy.MetaData()
metadata.reflect(engine)
customers, orders = metadata.tables["customers"], metadata.tables["orders"]
report = sqlalchemy.select(customers.c.name, sqlalchemy.func.sum(orders.c.total)).join(orders).group_by(customers.c.name)
with engine.connect() as connection:
    print(connection.execute(report).all())
