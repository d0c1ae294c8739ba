INSERT INTO fees (id, zip, fee, n, marks) VALUES (1, '4711', 2.5, 3, [10, 20]), (2, '8000', 1, 4, [11, 30]);
INSERT INTO orders VALUE {'id': 1, 'fee': 2.5, 'x': 'own', 'lines': [{'n': 2, 'sku': 'a'}, {'n': 3, 'sku': 'b'}], 'box': {'k': 'v'}, 'grid': [[1, 2], [3]]};
INSERT INTO orders VALUE {'id': 2, 'lines': 'none', 'box': {'k': 'w'}};
