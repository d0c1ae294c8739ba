-- Runs after numbers.sql and models/hierarchical-sort-keys.sql.
INSERT INTO shops (country, place, street, staff) SELECT 'DE', 'Berlin#Berlin#Kiosk ' || n, 'Ring ' || n, 1 FROM numbers;
-- Naive: region and city are plain attributes.
CREATE TABLE flat_shops (country STRING PARTITION KEY, street STRING SORT KEY, region STRING, city STRING);
INSERT INTO flat_shops (country, street, region, city) SELECT country, street, SPLIT_PART(place, '#', 1), SPLIT_PART(place, '#', 2) FROM shops;
-- Measured
-- Naive: filter 1,006 shops by city
SELECT street FROM flat_shops WHERE country = 'DE' AND region = 'Bavaria' AND city = 'Munich';
-- Read the prefix of the city
SELECT street FROM shops WHERE country = 'DE' AND begins_with(place, 'Bavaria#Munich#');
