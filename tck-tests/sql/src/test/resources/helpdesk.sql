-- A help desk with three tenants, whose id leads every key, and a log with a key of its own.
CREATE TABLE tenants (id int PRIMARY KEY, slug text NOT NULL UNIQUE)
CREATE TABLE people (tenant int, id int, mail text NOT NULL, team int NOT NULL, PRIMARY KEY (tenant, id), UNIQUE (tenant, mail))
CREATE TABLE tickets (tenant int, id int, owner int NOT NULL, state text NOT NULL, opened timestamptz NOT NULL, parent int, title text, PRIMARY KEY (tenant, id))
CREATE TABLE notes (tenant int, ticket int, no int, author int NOT NULL, body text, PRIMARY KEY (tenant, ticket, no))
CREATE TABLE log (id int PRIMARY KEY, level text NOT NULL, host int NOT NULL, at timestamptz NOT NULL, request int, done boolean NOT NULL)
CREATE INDEX ON tickets (tenant, owner)
CREATE INDEX ON tickets (tenant, state, opened)
CREATE INDEX ON tickets (tenant, opened)
CREATE INDEX ON tickets (tenant, parent)
CREATE INDEX ON notes (tenant, author)
CREATE INDEX ON people (tenant, lower(mail))
CREATE INDEX ON log (level)
CREATE INDEX ON log (host, at)
CREATE INDEX ON log (at)
CREATE INDEX ON log (request)
CREATE INDEX ON log (id) WHERE NOT done
INSERT INTO tenants SELECT g, 't' || g FROM generate_series(1, 3) g
INSERT INTO people SELECT t, g, 'p' || g || '@example.com', g % 50 FROM generate_series(1, 3) t, generate_series(1, 1000) g
INSERT INTO tickets SELECT t, g, g * 7 % 1000 + 1, CASE WHEN g % 400 = 0 THEN 'urgent' WHEN g % 5 = 0 THEN 'open' ELSE 'closed' END, TIMESTAMPTZ '2026-01-01 00:00+00' + g * INTERVAL '1 hour', NULLIF(g / 3, 0), 'title ' || g FROM generate_series(1, 3) t, generate_series(1, 6000) g
INSERT INTO notes SELECT t, g, n, (g + n * 13) % 1000 + 1, 'note' FROM generate_series(1, 2) t, generate_series(1, 6000) g, generate_series(1, 2) n
INSERT INTO log SELECT g, CASE WHEN g % 1000 = 0 THEN 'error' ELSE 'info' END, g % 10, TIMESTAMPTZ '2026-01-01 00:00+00' + g * INTERVAL '1 minute', g / 4, g < 18000 FROM generate_series(1, 20000) g
