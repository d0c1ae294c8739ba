-- Hierarchical sort keys
-- The sort key of a shop is its path: region, city, name. Each level of the path is a prefix, so one query reads it.
CREATE TABLE shops (country STRING PARTITION KEY, place STRING SORT KEY, street STRING, staff NUMBER);
INSERT INTO shops (country, place, street, staff) VALUES
    ('DE', 'Bavaria#Munich#Centre', 'Marienplatz 8', 24),
    ('DE', 'Bavaria#Munich#Schwabing', 'Leopoldstrasse 41', 9),
    ('DE', 'Bavaria#Nuremberg#Station', 'Bahnhofplatz 9', 6),
    ('DE', 'Hesse#Frankfurt#Airport', 'Terminal 1', 14),
    ('DE', 'Hesse#Kassel#Centre', 'Obere Strasse 3', 5),
    ('DE', 'Saxony#Leipzig#Market', 'Markt 11', 8),
    ('US', 'California#Oakland#Harbor', '55 Water Street', 7),
    ('US', 'California#San Diego#Gaslamp', '614 Fifth Avenue', 11),
    ('US', 'Oregon#Portland#Pearl', '1005 Couch Street', 10),
    ('US', 'Washington#Seattle#Ballard', '2200 Market Street', 8),
    ('US', 'Washington#Seattle#Downtown', '400 Pine Street', 31),
    ('US', 'Washington#Spokane#Riverside', '808 Main Avenue', 6);
-- Access patterns
-- Shops of a city
SELECT place, street FROM shops WHERE country = 'DE' AND begins_with(place, 'Bavaria#Munich#');
-- Shops of a region
SELECT place, street FROM shops WHERE country = 'US' AND begins_with(place, 'Washington#');
-- Shops of a country
SELECT place, street FROM shops WHERE country = 'US';
-- One shop
SELECT street, staff FROM shops WHERE country = 'DE' AND place = 'Hesse#Frankfurt#Airport';
