package io.partita.examples.eclipselink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;
import jakarta.persistence.LockModeType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Version;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eclipse.persistence.jpa.PersistenceProvider;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** EclipseLink with its generic platform, which keeps truth values as numbers, and with PostgreSQL's. The entities are outside of the package that Spring Boot scans. */
class EclipseLinkTest {

    private static final LocalDateTime JOINED = LocalDateTime.of(2020, 2, 3, 4, 5, 6);

    @Entity(name = "Reader")
    public static class Reader {
        @Id
        @GeneratedValue
        long id;

        @Version
        int version;

        @Column(unique = true, nullable = false)
        String name;

        boolean active;
        double score = 1.25;

        @Column(precision = 6, scale = 2)
        BigDecimal fee = new BigDecimal("2.50");

        LocalDate born = LocalDate.of(1990, 1, 2);
        LocalDateTime joined = JOINED;

        @Lob
        byte[] photo = {1, 2};

        @Lob
        String notes = "none";

        @ManyToOne
        Reader sponsor;

        @ElementCollection
        List<String> tags = new ArrayList<>(List.of("new", "local"));
    }

    private static EntityManagerFactory open(String platform, String generation) {
        return new PersistenceProvider()
                .createEntityManagerFactory(
                        "library",
                        Map.of(
                                "eclipselink.persistencexml",
                                "META-INF/eclipselink.xml",
                                "jakarta.persistence.jdbc.url",
                                "jdbc:partita:mem:eclipselink" + platform,
                                "eclipselink.target-database",
                                platform,
                                "eclipselink.ddl-generation",
                                generation));
    }

    private static List<String> ask(EntityManager entities, String query) {
        return entities.createQuery(query, Object.class)
                .getResultStream()
                .map(String::valueOf)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Auto", "PostgreSQL"})
    void createsItsTablesAndFindsWhatItStored(String platform) {
        Reader ann = new Reader();
        ann.name = "Ann";
        ann.active = true;
        Reader bob = new Reader();
        bob.name = "Bob";
        bob.sponsor = ann;
        try (EntityManagerFactory factory = open(platform, "drop-and-create-tables");
                EntityManager entities = factory.createEntityManager()) {
            entities.getTransaction().begin();
            entities.persist(ann);
            entities.persist(bob);
            entities.getTransaction().commit();
        }
        try (EntityManagerFactory factory = open(platform, "create-or-extend-tables");
                EntityManager entities = factory.createEntityManager()) {
            assertThat(entities.find(Reader.class, ann.id))
                    .usingRecursiveComparison()
                    .ignoringFields("tags")
                    .isEqualTo(ann);
            Map.of(
                            "select r.name from Reader r where r.active = true", "Ann",
                            "select r.name from Reader r where r.active <> true", "Bob",
                            "select count(r) from Reader r where 'new' member of r.tags", "2",
                            "select upper(substring(r.name, 2, 1)) from Reader r where locate('o', r.name) = 2", "O",
                            "select r.name from Reader r left join r.sponsor s where s is null and r.born < current_date",
                                    "Ann",
                            "select sum(case when r.active = true then 1 else 0 end) from Reader r", "1")
                    .forEach((query, answer) ->
                            assertThat(ask(entities, query)).as(query).containsExactly(answer));
            String joined = "select concat(r.name, ' of ', s.name) from Reader r join r.sponsor s";
            if (platform.equals("Auto")) {
                // The generic platform joins texts with a plus sign.
                assertThatThrownBy(() -> ask(entities, joined)).hasMessageContaining("a number is needed");
            } else {
                assertThat(ask(entities, joined)).containsExactly("Bob of Ann");
            }
            assertThat(entities.createQuery(
                                    "select r.name from Reader r where r.joined = :at order by r.name", String.class)
                            .setParameter("at", JOINED)
                            .setFirstResult(1)
                            .setMaxResults(1)
                            .getResultList())
                    .containsExactly("Bob");

            entities.getTransaction().begin();
            entities.find(Reader.class, ann.id, LockModeType.PESSIMISTIC_WRITE)
                    .tags
                    .remove("new");
            assertThat(entities.createQuery("update Reader r set r.fee = r.fee * 2 where r.active = false")
                            .executeUpdate())
                    .isOne();
            assertThat(entities.createQuery("delete from Reader r where r.active <> true")
                            .executeUpdate())
                    .isOne();
            entities.getTransaction().commit();
            assertThat(ask(entities, "select t from Reader r join r.tags t")).containsExactly("local");
        }
    }
}
