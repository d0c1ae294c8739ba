-- The numbers 0 to 999, from which the other scripts make rows.
CREATE VIEW digits AS SELECT d FROM (VALUES (0), (1), (2), (3), (4), (5), (6), (7), (8), (9)) AS t (d);
CREATE VIEW numbers AS SELECT a.d * 100 + b.d * 10 + c.d AS n FROM digits a, digits b, digits c;
