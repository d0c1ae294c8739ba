package io.partita.planner.catalog.names;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MisspellingsTest {
    @ParameterizedTest
    @CsvSource({
        "emial,email",
        "emal,email",
        "salery,salary",
        "di,id",
        "first_name,firstName",
        "LASTLOGIN,lastLogin",
        "adres,address"
    })
    void slips(String written, String known) {
        assertThat(Misspellings.isSlip(written, known)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"a,b", "pk,sk", "line1,line2", "line,line2", "createdAt,createdBy", "order,orderId", "minPrice,maxPrice"
    })
    void otherNames(String written, String known) {
        assertThat(Misspellings.isSlip(written, known)).isFalse();
    }
}
