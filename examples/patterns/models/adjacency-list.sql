-- Adjacency list
-- Students and courses are many to many. An enrolment is an item in the partition of its student.
-- The index swaps the two keys, and so lists the students of a course.
CREATE TABLE school (
    pk STRING PARTITION KEY,
    sk STRING SORT KEY,
    entity STRING,
    name STRING,
    grade STRING,
    GLOBAL INDEX inverted (sk PARTITION KEY, pk SORT KEY) PROJECTION ALL
);
INSERT INTO school (pk, sk, entity, name) VALUES
    ('STUDENT#ada', 'STUDENT#ada', 'Student', 'Ada Okafor'),
    ('STUDENT#bo', 'STUDENT#bo', 'Student', 'Bo Lindgren'),
    ('STUDENT#cem', 'STUDENT#cem', 'Student', 'Cem Yilmaz'),
    ('COURSE#algebra', 'COURSE#algebra', 'Course', 'Linear algebra'),
    ('COURSE#biology', 'COURSE#biology', 'Course', 'Cell biology'),
    ('COURSE#chinese', 'COURSE#chinese', 'Course', 'Chinese for beginners');
INSERT INTO school (pk, sk, entity, grade) VALUES
    ('STUDENT#ada', 'COURSE#algebra', 'Enrolment', 'A'), ('STUDENT#ada', 'COURSE#chinese', 'Enrolment', 'B'),
    ('STUDENT#bo', 'COURSE#algebra', 'Enrolment', 'C'), ('STUDENT#bo', 'COURSE#biology', 'Enrolment', 'A'),
    ('STUDENT#cem', 'COURSE#algebra', 'Enrolment', 'B'), ('STUDENT#cem', 'COURSE#biology', 'Enrolment', 'B');
-- Access patterns
-- Students of a course
SELECT pk, grade FROM school WHERE sk = 'COURSE#algebra' AND begins_with(pk, 'STUDENT#');
-- Courses of a student
SELECT sk, grade FROM school WHERE pk = 'STUDENT#ada' AND begins_with(sk, 'COURSE#');
-- One course
SELECT name FROM school WHERE pk = 'COURSE#biology' AND sk = 'COURSE#biology';
