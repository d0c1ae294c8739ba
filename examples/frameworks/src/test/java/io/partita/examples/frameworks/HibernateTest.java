package io.partita.examples.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;
import jakarta.persistence.LockModeType;
import jakarta.persistence.LockTimeoutException;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OptimisticLockException;
import jakarta.persistence.Version;
import java.math.BigDecimal;
import java.net.URL;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.annotations.OnDelete;
import org.hibernate.annotations.OnDeleteAction;
import org.hibernate.cfg.Configuration;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.exception.ConstraintViolationException;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.Test;

/** Hibernate without Spring, which knows only the URL. */
class HibernateTest extends SharedDatabase {
    @Entity(name = "Event")
    static class Event {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        @Version
        int version;

        @Enumerated(EnumType.STRING)
        DayOfWeek weekday = DayOfWeek.MONDAY;

        @ManyToOne
        Place place;

        @Lob
        String notes = "long";

        @ElementCollection(fetch = FetchType.EAGER)
        Set<String> tags = new HashSet<>(Set.of("a", "b"));

        String title = "Tea";
        boolean open = true;
        double share = 0.1;
        float weight = 0.3f;
        short seats = 7;
        char grade = 'A';
        byte[] picture = {1, 2};
        Month month = Month.MAY;
        UUID token = new UUID(1, 2);
        BigDecimal price = new BigDecimal("2.55");
        Duration length = Duration.ofHours(2);
        LocalDate day = LocalDate.of(2026, 3, 1);
        LocalTime time = LocalTime.NOON;
        LocalDateTime date = day.atTime(time);
        Instant made = Instant.parse("2026-01-01T10:00:00.123456Z");
        OffsetDateTime seen = made.atOffset(ZoneOffset.UTC);
    }

    @Entity(name = "Place")
    static class Place {
        @Id
        @GeneratedValue
        Long id;
    }

    private static SessionFactory start(String schemaAction, Class<?>... more) {
        return start(URL, schemaAction, more);
    }

    private static SessionFactory start(String url, String schemaAction, Class<?>... more) {
        Configuration configuration = new Configuration();
        List.of(more).forEach(configuration::addAnnotatedClass);
        return configuration
                .addAnnotatedClass(Event.class)
                .addAnnotatedClass(Place.class)
                .setProperty("jakarta.persistence.jdbc.url", url)
                .setProperty("hibernate.hbm2ddl.auto", schemaAction)
                .setProperty("hibernate.hbm2ddl.halt_on_error", "true")
                .buildSessionFactory();
    }

    @Test
    void theAdapterAlsoServesTheDialectPostgresql() {
        for (String action : List.of("update", "update", "validate")) {
            try (SessionFactory factory = start(POSTGRESQL_URL, action)) {
                assertThat(factory.unwrap(SessionFactoryImplementor.class)
                                .getJdbcServices()
                                .getDialect()
                                .getClass()
                                .getSimpleName())
                        .isEqualTo("PartitaDialect");
                factory.inTransaction(session -> session.persist(new Event()));
            }
        }
        assertThat(column("SELECT COUNT(*) FROM \"event\"")).containsExactly("3");
    }

    @Test
    void storesQueriesAndDrops() {
        try (SessionFactory factory = start("create-drop")) {
            assertThat(tables()).containsExactlyInAnyOrder("Event", "Event_tags", "Place");
            Event event = new Event();
            event.place = new Place();
            factory.inTransaction(session -> {
                session.persist(event.place);
                session.persist(event);
            });
            Event read = factory.fromTransaction(session -> session.createQuery(
                            "from Event e join fetch e.place where e.open = true and year(e.date) = 2026"
                                    + " and length(e.title) = 3 and e.made < current_timestamp and e.day = {2026-03-01}",
                            Event.class)
                    .getSingleResult());
            assertThat(read).usingRecursiveComparison().isEqualTo(event);
            factory.inTransaction(
                    session -> session.createMutationQuery("update versioned Event e set e.title = e.title || '!'")
                            .executeUpdate());
            assertThat(column("SELECT title FROM Event")).containsExactly("Tea!");
            assertThatThrownBy(() -> factory.inTransaction(session -> session.merge(read)))
                    .isInstanceOf(OptimisticLockException.class);
            factory.inTransaction(session -> session.createMutationQuery(
                            "delete Event e where e.title = 'Tea!' and exists (from Place p where p = e.place)")
                    .executeUpdate());
            assertThat(column("SELECT title FROM Event UNION SELECT tags FROM Event_tags"))
                    .isEmpty();
        }
        assertThat(tables()).isEmpty();
        assertThat(column("SHOW SEQUENCES")).isEmpty();
    }

    @Test
    void locksRows() {
        try (SessionFactory factory = start("create-drop")) {
            Event event = new Event();
            factory.inTransaction(session -> Stream.of(event, new Event()).forEach(session::persist));
            factory.inTransaction(holder -> {
                holder.find(Event.class, event.id, LockModeType.PESSIMISTIC_WRITE).title = "Coffee";
                for (LockModeType mode : List.of(LockModeType.PESSIMISTIC_READ, LockModeType.PESSIMISTIC_WRITE)) {
                    assertThatThrownBy(() -> factory.inTransaction(rival -> rival.find(
                                    Event.class, event.id, mode, Map.of("jakarta.persistence.lock.timeout", 0))))
                            .isInstanceOf(LockTimeoutException.class);
                }
                List<Event> free =
                        factory.fromTransaction(rival -> rival.createQuery("from Event order by id", Event.class)
                                .setMaxResults(1)
                                .setLockMode(LockModeType.PESSIMISTIC_WRITE)
                                .setHint("jakarta.persistence.lock.timeout", -2)
                                .getResultList());
                assertThat(free).extracting(each -> each.id).containsExactly(event.id + 1);
            });
            factory.inTransaction(
                    session -> session.lock(session.find(Event.class, event.id), LockModeType.PESSIMISTIC_WRITE));
            assertThat(column("SELECT title FROM Event ORDER BY id")).containsExactly("Coffee", "Tea");
        }
    }

    @Entity(name = "Ticket")
    static class Ticket {
        @Id
        @GeneratedValue(strategy = GenerationType.TABLE)
        Long id;
    }

    @Test
    void takesIdsFromATable() {
        try (SessionFactory factory = start("create-drop", Ticket.class)) {
            factory.inTransaction(
                    session -> Stream.of(new Ticket(), new Ticket()).forEach(session::persist));
            assertThat(column("SELECT id FROM Ticket ORDER BY id")).containsExactly("1", "2");
        }
    }

    @Test
    void updatesAndValidatesASchema() {
        start("update").close();
        jdbc.execute("ALTER TABLE Event DROP COLUMN title");
        assertThatThrownBy(() -> start("validate")).hasMessageContaining("missing column [title]");
        start("update").close();
        start("validate").close();
    }

    @Test
    void leavesATableWhoseNameHasAnotherCase() {
        jdbc.execute("CREATE TABLE place (id INT PRIMARY KEY)");
        jdbc.execute("INSERT INTO place VALUES (77)");

        try (SessionFactory factory = start("create-drop")) {
            factory.inTransaction(session -> session.persist(new Place()));
            jdbc.execute("TRUNCATE TABLE EVENT CASCADE");
        }

        assertThat(tables()).containsExactly("place");
        assertThat(column("SELECT id FROM place")).containsExactly("77");
    }

    @Entity(name = "Shelf")
    static class Shelf {
        @Id
        @GeneratedValue
        Long id;

        @Column(unique = true)
        String label = "top";

        @OneToMany(mappedBy = "shelf", cascade = CascadeType.ALL, orphanRemoval = true)
        Set<Book> books = new HashSet<>();

        @ManyToMany
        Set<Place> places = new HashSet<>();
    }

    @Entity(name = "Book")
    static class Book {
        @Id
        @GeneratedValue
        Long id;

        @ManyToOne(optional = false)
        @OnDelete(action = OnDeleteAction.CASCADE)
        Shelf shelf;
    }

    @Test
    void relationsAndUniqueColumnsAreEnforced() {
        try (SessionFactory factory = start("create", Shelf.class, Book.class)) {
            Shelf shelf = new Shelf();
            Book book = new Book();
            book.shelf = shelf;
            shelf.books.add(book);
            shelf.places.add(new Place());
            factory.inTransaction(session -> {
                shelf.places.forEach(session::persist);
                session.persist(shelf);
            });

            assertThatThrownBy(() -> factory.inTransaction(session -> session.persist(new Shelf())))
                    .isInstanceOfSatisfying(
                            ConstraintViolationException.class,
                            violation ->
                                    assertThat(violation.getConstraintName()).isEqualTo("Shelf_label_key"));
            assertThatThrownBy(() -> factory.inTransaction(session ->
                            session.createMutationQuery("delete Place").executeUpdate()))
                    .isInstanceOf(ConstraintViolationException.class);
            factory.inTransaction(
                    session -> session.createMutationQuery("delete Shelf").executeUpdate());
            assertThat(column("SELECT id FROM Book")).isEmpty();
        }
        start("update", Shelf.class, Book.class).close();
        start("validate", Shelf.class, Book.class).close();
        start("create-drop", Shelf.class, Book.class).close();
        assertThat(tables()).isEmpty();
    }

    @Entity(name = "Note")
    static class Note {
        @Id
        long id = 1;

        @JdbcTypeCode(SqlTypes.JSON)
        Map<String, String> labels = Map.of("k", "v");

        @JdbcTypeCode(SqlTypes.JSON)
        List<Integer> marks = List.of(1, 2);

        @JdbcTypeCode(SqlTypes.JSON)
        Map<String, String> absent;

        String[] steps = {"first", "second"};

        int[] counts = {1, 2};
        Long[] none = {};
        List<Month> months = List.of(Month.MAY);
        Set<UUID> tokens = Set.of(new UUID(1, 2));
        LocalDate[] days = {LocalDate.EPOCH, null};
        Instant[] moments = {Instant.EPOCH};
    }

    @Test
    void jsonFieldsAndArraysAreDocuments() {
        try (SessionFactory factory = start("create", Note.class)) {
            factory.inTransaction(session -> session.persist(new Note()));
            factory.inTransaction(session -> assertThat(
                            session.createNativeQuery("SELECT * FROM Note WHERE labels ->> 'k' = 'v'", Note.class)
                                    .getSingleResult())
                    .usingRecursiveComparison()
                    .isEqualTo(new Note()));
            assertThat(
                            values(
                                    factory,
                                    "select array_get(steps, 1), array_get(steps, 3), array_length(steps), array_get(array(5), 1) from Note"))
                    .containsExactly("first", null, 2, 5);
        }
        assertThat(column("SELECT TYPEOF(labels) || TYPEOF(marks) || TYPEOF(steps) || TYPEOF(counts) FROM Note"))
                .containsExactly("MLLL");
        start("validate", Note.class).close();
    }

    @Test
    void jsonFieldsAndArraysWorkInTheDialectPostgresql() {
        String url = URL.replace("jdbc:partita:", "jdbc:postgres-partita:");
        try (SessionFactory factory = start(url, "create", Note.class)) {
            factory.inTransaction(session -> session.persist(new Note()));
            factory.inTransaction(session -> assertThat(session.createNativeQuery(
                                    "SELECT * FROM Note WHERE labels ->> 'k' = 'v' AND marks @> '2' AND steps[1] = 'first'",
                                    Note.class)
                            .getSingleResult())
                    .usingRecursiveComparison()
                    .isEqualTo(new Note()));
        }
        start(url, "validate", Note.class).close();
    }

    @Test
    void theColumnsOfEarlierReleasesStayValid() {
        start("create", Note.class).close();
        jdbc.execute("ALTER TABLE Note DROP COLUMN labels, DROP COLUMN steps");
        jdbc.execute("ALTER TABLE Note ADD COLUMN labels CLOB, ADD COLUMN steps VARBINARY(255)");
        try (SessionFactory factory = start("validate", Note.class)) {
            factory.inTransaction(session -> session.persist(new Note()));
            factory.inTransaction(session -> assertThat(session.find(Note.class, 1))
                    .usingRecursiveComparison()
                    .isEqualTo(new Note()));
        }
        jdbc.execute("ALTER TABLE Note ALTER COLUMN labels TYPE JSON");
        assertThat(column("SELECT labels ->> 'k' FROM Note")).containsExactly("v");
    }

    @Test
    void computesWithTimesBitsAndLists() {
        try (SessionFactory factory = start("create")) {
            Event event = new Event();
            factory.inTransaction(session -> session.persist(event));
            assertThat(
                            values(
                                    factory,
                                    "select e.day + 1 day, e.date - 2 month, e.made + 90 second, e.date + e.length, e.time + 1 hour, e.day + 1 week from Event e"))
                    .containsExactly(
                            event.day.plusDays(1),
                            event.date.minusMonths(2),
                            event.made.plusSeconds(90),
                            event.date.plusHours(2),
                            event.time.plusHours(1),
                            event.day.plusWeeks(1));
            assertThat(values(
                            factory,
                            "select (e.day - {2026-02-01}) by day, e.date - {2026-03-01 09:00:00} from Event e"))
                    .containsExactly(28L, Duration.ofHours(3));
            assertThat(values(
                            factory,
                            "select bitand(6, e.seats), bitor(8, e.seats), bitxor(1, e.seats), bitnot(0) from Event e"))
                    .containsExactly(6, 15, 6, -1);
            assertThat(
                            values(
                                    factory,
                                    "select listagg(t, '-') within group (order by t desc), percentile_disc(0.5) within group (order by t), row_number() over () from Event e join e.tags t"))
                    .containsExactly("b-a", "a", 1L);
        }
    }

    private static Object[] values(SessionFactory factory, String query) {
        return factory.fromTransaction(
                session -> session.createQuery(query, Object[].class).getSingleResult());
    }

    @Test
    void validatesNumbersThatAreReportedAsNumeric() {
        start("create").close();
        start(NUMERIC_URL, "validate").close();
    }
}
