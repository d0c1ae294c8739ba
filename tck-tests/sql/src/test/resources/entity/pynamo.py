"""The application of libraries.mjs in PynamoDB. Its arguments are an endpoint, and "fill", "read" or "save VERSION"."""

import sys
from datetime import datetime, timezone

from pynamodb import attributes, exceptions, indexes, models


class ByStatus(indexes.GlobalSecondaryIndex):
    class Meta:
        index_name = "gsi1"
        projection = indexes.AllProjection()

    gsi1pk = attributes.UnicodeAttribute(hash_key=True)
    gsi1sk = attributes.UTCDateTimeAttribute(range_key=True)


class Base(models.Model):
    class Meta:
        table_name = "app"
        host = sys.argv[1]
        region = "local"
        aws_access_key_id = "any"
        aws_secret_access_key = "any"

    pk = attributes.UnicodeAttribute(hash_key=True)
    sk = attributes.UnicodeAttribute(range_key=True)
    cls = attributes.DiscriminatorAttribute()


class Order(Base, discriminator="Order"):
    gsi1pk = attributes.UnicodeAttribute()
    gsi1sk = attributes.UTCDateTimeAttribute()
    by_status = ByStatus()
    buyer = attributes.UnicodeAttribute()
    nr = attributes.NumberAttribute()
    status = attributes.UnicodeAttribute()
    note = attributes.UnicodeAttribute(null=True)
    due = attributes.UTCDateTimeAttribute()
    created_at = attributes.UTCDateTimeAttribute(default_for_new=lambda: datetime.now(timezone.utc))
    options = attributes.JSONAttribute(null=True)
    version = attributes.VersionAttribute()


def fill() -> None:
    for nr in range(1, 25):
        buyer, status = f"u{nr % 8}", ["OPEN", "SENT", "LOST"][nr % 3]
        due = datetime(2026, 3, nr, 10, tzinfo=timezone.utc)
        rare = {"note": "fragile", "options": {"gift": True}} if nr % 2 else {}
        keys = {"gsi1pk": f"STATUS#{status}", "gsi1sk": due}
        Order(f"USER#{buyer}", f"ORDER#{nr}", buyer=buyer, nr=nr, status=status, due=due, **keys, **rare).save()


def read() -> None:
    for order in sorted(Order.query("USER#u1"), key=lambda each: each.nr):
        print(order.nr, order.status, order.due.isoformat()[:19], order.version)
    print(len(list(Order.by_status.query("STATUS#PAID"))), "paid")


def save() -> None:
    order = Order.get("USER#u1", "ORDER#1")
    order.version = int(sys.argv[3])
    try:
        order.save()
        print("saved")
    except exceptions.PutError as failure:
        if failure.cause_response_code != "ConditionalCheckFailedException":
            raise
        print("conflict")


{"fill": fill, "read": read, "save": save}[sys.argv[2]]()
