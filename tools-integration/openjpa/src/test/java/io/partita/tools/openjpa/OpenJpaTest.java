package io.partita.tools.openjpa;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;
import jakarta.persistence.LockModeType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Persistence;
import jakarta.persistence.Version;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** OpenJPA with nothing but the driver and a URL. */
class OpenJpaTest {

    private static final LocalDateTime HIRED = LocalDateTime.of(2020, 2, 3, 4, 5, 6);
    private static final UUID BADGE = UUID.fromString("0f8fad5b-d9cb-469f-a165-70867728950e");

    @Entity(name = "Dept")
    public static class Dept {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        long id;

        @Column(unique = true, nullable = false)
        String title = "Sales";
    }

    @Entity(name = "Clerk")
    public static class Clerk {
        @Id
        @GeneratedValue(strategy = GenerationType.SEQUENCE)
        long id;

        @Version
        int version;

        String firstName;
        boolean active;
        UUID badge = BADGE;
        BigDecimal wage = new BigDecimal("12.5");
        LocalDate born = LocalDate.of(1990, 1, 2);
        LocalDateTime hired = HIRED;

        @Lob
        byte[] photo = {1, 2};

        @ManyToOne
        Dept dept;

        @ElementCollection
        List<String> skills = new ArrayList<>(List.of("sums", "letters"));
    }

    private static EntityManagerFactory open(String url) {
        return Persistence.createEntityManagerFactory("staff", Map.of("jakarta.persistence.jdbc.url", url));
    }

    private static void hire(String url, String name, String title) {
        try (EntityManagerFactory factory = open(url);
                EntityManager entities = factory.createEntityManager()) {
            Clerk clerk = new Clerk();
            clerk.firstName = name;
            clerk.active = name.equals("Ann");
            clerk.dept = new Dept();
            clerk.dept.title = title;
            entities.getTransaction().begin();
            entities.persist(clerk.dept);
            entities.persist(clerk);
            entities.getTransaction().commit();
        }
    }

    private static List<String> ask(EntityManager entities, String query) {
        return entities.createQuery(query, Object.class)
                .getResultStream()
                .map(String::valueOf)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:partita:mem:openjpa", "jdbc:partita:mem:openjpa2?dialect=postgresql"})
    void createsItsTablesAndFindsThemAtEachStart(String url) {
        hire(url, "Ann", "Sales");
        hire(url, "Bob", "Stores");
        try (EntityManagerFactory factory = open(url);
                EntityManager entities = factory.createEntityManager()) {
            Map.of(
                            "select d.id from Dept d where d.title = 'Stores'", "2",
                            "select concat(c.firstName, c.dept.title) from Clerk c where c.active = true", "AnnSales",
                            "select count(c) from Clerk c where 'sums' member of c.skills and c.born < current_date",
                                    "2",
                            "select upper(substring(c.firstName, 2, 1)) from Clerk c where locate('o', c.firstName) = 2",
                                    "O",
                            "select c.firstName from Clerk c where c.dept.title like 'St%'", "Bob")
                    .forEach((query, answer) ->
                            assertThat(ask(entities, query)).as(query).containsExactly(answer));
            Clerk bob = entities.createQuery(
                            "select c from Clerk c where c.hired = :at order by c.firstName", Clerk.class)
                    .setParameter("at", HIRED)
                    .setFirstResult(1)
                    .setMaxResults(1)
                    .getSingleResult();
            assertThat(bob)
                    .extracting("firstName", "badge", "hired", "born", "wage")
                    .containsExactly("Bob", BADGE, HIRED, LocalDate.of(1990, 1, 2), new BigDecimal("12.5"));
            assertThat(bob.photo).containsExactly(1, 2);
            entities.getTransaction().begin();
            entities.lock(bob, LockModeType.PESSIMISTIC_WRITE);
            entities.remove(bob);
            entities.flush();
            assertThat(entities.createQuery("update Clerk c set c.wage = c.wage * 2 where c.active = true")
                            .executeUpdate())
                    .isOne();
            entities.getTransaction().commit();
            assertThat(ask(entities, "select c.firstName from Clerk c where c.wage = 25"))
                    .containsExactly("Ann");
            assertThat(ask(entities, "select s from Clerk c join c.skills s")).hasSize(2);
        }
    }
}
