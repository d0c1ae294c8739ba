-- Runs after numbers.sql and models/adjacency-list.sql.
INSERT INTO school (pk, sk, entity, grade) SELECT 'STUDENT#' || n, 'COURSE#chinese', 'Enrolment', 'B' FROM numbers;
-- Measured
-- Naive: students of a course, without the index
SELECT /*+ NO_INDEX(school) */ pk FROM school WHERE sk = 'COURSE#algebra' AND begins_with(pk, 'STUDENT#');
-- Students of a course
SELECT pk FROM school WHERE sk = 'COURSE#algebra' AND begins_with(pk, 'STUDENT#');
