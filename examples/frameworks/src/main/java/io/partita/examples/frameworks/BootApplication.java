package io.partita.examples.frameworks;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.annotation.Id;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.jdbc.repository.config.EnableJdbcRepositories;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.data.relational.core.mapping.Table;
import org.springframework.data.relational.core.sql.LockMode;
import org.springframework.data.relational.repository.Lock;
import org.springframework.data.repository.CrudRepository;

/** Spring Boot with one repository of Spring Data JPA and one of Spring Data JDBC. See {@code application.properties}. */
@SpringBootApplication
@EnableJpaRepositories(considerNestedRepositories = true)
@EnableJdbcRepositories(considerNestedRepositories = true)
public class BootApplication {

    /** An entity of JPA, whose table Hibernate creates. */
    @Entity(name = "Customer")
    public static class Customer {
        @jakarta.persistence.Id
        @GeneratedValue
        @Nullable
        Long id;

        String name = "";

        static Customer named(String name) {
            Customer customer = new Customer();
            customer.name = name;
            return customer;
        }
    }

    /** Implemented by Spring Data JPA. */
    public interface Customers extends JpaRepository<Customer, Long> {
        Page<Customer> findByNameStartingWithIgnoreCase(String prefix, Pageable page);
    }

    /** An aggregate of Spring Data JDBC, whose tables are in {@code schema.sql}. */
    @Table
    public record Basket(@Id @Nullable Long id, String ownerName, List<Line> lines) {}

    /** A part of the aggregate. */
    public record Line(String product, int quantity) {}

    /** Implemented by Spring Data JDBC. */
    public interface Baskets extends CrudRepository<Basket, Long> {
        List<Basket> findByOwnerName(String name, Pageable page);

        /** Other transactions that call this wait until the caller's has ended. */
        @Lock(LockMode.PESSIMISTIC_WRITE)
        Basket findLockedById(long id);
    }

    public static void main(String[] arguments) {
        try (ConfigurableApplicationContext context = SpringApplication.run(BootApplication.class, arguments)) {
            System.out.println(context.getBean(Customers.class).save(Customer.named("Ada")).id);
            System.out.println(
                    context.getBean(Baskets.class).save(new Basket(null, "Ada", List.of(new Line("tea", 2)))));
        }
    }
}
