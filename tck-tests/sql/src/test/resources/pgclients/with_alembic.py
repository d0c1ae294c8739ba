"""Applies the SQL scripts of a folder as revisions of Alembic. The arguments are the URL and the folder."""

import sys
import tempfile
from pathlib import Path

from alembic import command
from alembic.config import Config

# Alembic has no lock of its own, so projects take an advisory one.
ENVIRONMENT = """
from alembic import context
from sqlalchemy import create_engine

with create_engine({url!r}).connect() as connection:
    context.configure(connection=connection)
    with context.begin_transaction():
        context.execute("SELECT pg_advisory_xact_lock(1)")
        context.run_migrations()
"""

REVISION = """
from alembic import op

revision, down_revision = {name!r}, {previous!r}

def upgrade():
    for statement in {statements!r}:
        op.execute(statement)
"""

with tempfile.TemporaryDirectory() as project:
    Path(project, "env.py").write_text(ENVIRONMENT.format(url=sys.argv[1]))
    Path(project, "versions").mkdir()
    previous = None
    for script in sorted(Path(sys.argv[2]).glob("*.sql")):
        text = REVISION.format(name=script.stem, previous=previous, statements=script.read_text().splitlines())
        Path(project, "versions", script.stem + ".py").write_text(text)
        previous = script.stem
    config = Config()
    config.set_main_option("script_location", project)
    command.upgrade(config, "head")
