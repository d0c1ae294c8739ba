package io.partita.examples.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.examples.frameworks.BootApplication.Basket;
import io.partita.examples.frameworks.BootApplication.Baskets;
import io.partita.examples.frameworks.BootApplication.Customer;
import io.partita.examples.frameworks.BootApplication.Customers;
import io.partita.examples.frameworks.BootApplication.Line;
import io.partita.parser.StatementParser;
import io.partita.tools.spring.DriverFromUrl;
import io.partita.tools.spring.MemoryDefaults;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.data.relational.core.dialect.Dialect;
import org.springframework.data.relational.core.sql.IdentifierProcessing;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring Boot, which knows only the URL. */
class SpringBootTest extends SharedDatabase {
    @Test
    void startsAndServesRepositories() {
        try (ConfigurableApplicationContext context = SpringApplication.run(
                BootApplication.class, "--spring.datasource.url=" + URL, "--spring.main.banner-mode=off")) {
            assertThat(tables()).contains("PERSON", "company", "customer", "basket");
            IdentifierProcessing names = context.getBean(Dialect.class).getIdentifierProcessing();
            assertThat(StatementParser.reservedWords())
                    .allMatch(word -> names.quote(word).startsWith("\""));
            useJpa(context.getBean(Customers.class));
            useDataJdbc(context.getBean(Baskets.class));
            lockAndCount(context.getBean(Baskets.class), context.getBean(TransactionTemplate.class));
        }
    }

    private static void useJpa(Customers customers) {
        customers.saveAll(
                Stream.of("Ada", "Alan", "Anita", "Grace").map(Customer::named).toList());
        assertThat(customers.findById(1L).orElseThrow().name).isEqualTo("Ada");
        Page<Customer> page = customers.findByNameStartingWithIgnoreCase("a", PageRequest.of(1, 1, Sort.by("name")));
        assertThat(page.getContent()).extracting(customer -> customer.name).containsExactly("Alan");
        assertThat(page.getTotalElements()).isEqualTo(3);
        customers.deleteById(1L);
        assertThat(customers.existsById(1L)).isFalse();
        customers.deleteAllInBatch();
        assertThat(customers.count()).isZero();
        customers.saveAll(
                IntStream.range(0, 500).mapToObj(i -> Customer.named("n" + i)).toList());
        assertThat(customers.count()).isEqualTo(500);
    }

    private static void lockAndCount(Baskets baskets, TransactionTemplate transactions) {
        long id = baskets.save(new Basket(null, "0", List.of())).id();
        Runnable increments = () -> IntStream.range(0, 25)
                .forEach(i -> transactions.executeWithoutResult(status -> {
                    int count = Integer.parseInt(baskets.findLockedById(id).ownerName());
                    baskets.save(new Basket(id, String.valueOf(count + 1), List.of()));
                }));
        Stream.generate(() -> CompletableFuture.runAsync(increments, task -> new Thread(task).start()))
                .limit(4)
                .toList()
                .forEach(CompletableFuture::join);
        assertThat(baskets.findById(id).orElseThrow().ownerName()).isEqualTo("100");
    }

    private void useDataJdbc(Baskets baskets) {
        assertThat(baskets.saveAll(List.of(
                        new Basket(null, "Ada", List.of(new Line("tea", 2))), new Basket(null, "Ada", List.of()))))
                .extracting(Basket::id)
                .containsExactly(1L, 2L);
        Basket changed = baskets.save(new Basket(1L, "Ada", List.of(new Line("cups", 6), new Line("tea", 1))));
        assertThat(baskets.findByOwnerName(
                        "Ada", PageRequest.of(1, 1, Sort.by("id").descending())))
                .containsExactly(changed);
        baskets.deleteById(1L);
        assertThat(baskets.count()).isOne();
        assertThat(column("SELECT OWNER_NAME FROM basket")).containsExactly("Ada");
        assertThat(column("SELECT product FROM line")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:h2:mem:", "${unknown}"})
    void otherUrlsGetNoDriver(String url) {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            new DriverFromUrl().initialize(context);
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("test", Map.of("spring.datasource.url", url)));
            assertThat(context.getEnvironment().getProperty("spring.datasource.driver-class-name"))
                    .isNull();
        }
    }

    @ParameterizedTest
    @CsvSource({"jdbc:partita:mem:x, always, update", "jdbc:partita:file:x,,", "jdbc:postgresql:x,,", "${unknown},,"})
    void onlyADatabaseInMemoryIsFilledByDefault(String url, String scripts, String entities) {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            // Without the migration tools of this module.
            context.setClassLoader(ClassLoader.getPlatformClassLoader());
            new MemoryDefaults().initialize(context);
            var environment = context.getEnvironment();
            environment
                    .getPropertySources()
                    .addFirst(new MapPropertySource("test", Map.of("spring.datasource.url", url)));
            assertThat(environment.getProperty("spring.sql.init.mode")).isEqualTo(scripts);
            assertThat(environment.getProperty("spring.jpa.hibernate.ddl-auto")).isEqualTo(entities);
        }
    }
}
