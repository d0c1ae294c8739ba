package io.partita.engine.api.error;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The beginning of a refusal says its reason, whatever names and values follow. */
final class RefusalReasonTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KEY_TYPE | One or more parameter values were invalid: Type mismatch for Index Key %s Expected: N Actual: S
            INVALID_PARAMETER | One or more parameter values were invalid: Missing the key %s in the item
            INVALID_PARAMETER | One or more parameter values were invalid: Cannot update attribute %s. This attribute is part of the key
            EMPTY_STRING_KEY | One or more parameter values are not valid. The AttributeValue for a key attribute cannot contain an empty string value. Key: %s
            EMPTY_BINARY_KEY | One or more parameter values are not valid. The AttributeValue for a key attribute cannot contain an empty binary value. Key: %s
            UNKNOWN_INDEX | The table does not have the specified index: %s
            INVALID_PATH | Invalid UpdateExpression: Two document paths overlap with each other; path one: [%s]
            NUMBER_OUT_OF_RANGE | ExpressionAttributeValues contains invalid value: Number overflow. for key :%s
            OTHER | Invalid FilterExpression: Attribute name is a reserved keyword; reserved keyword: %s
            """)
    void namesChangeNoReason(RefusalReason reason, String text) {
        for (String name :
                List.of("amount", "exceeded", "Item size too large", "data type", "empty string", "Number overflow")) {
            assertThat(StoreException.validation(text.formatted(name)).refusalReason())
                    .isEqualTo(reason);
        }
    }

    @Test
    void aReasonArrivesWithItsCodeAndItsText() {
        assertThat(received(StoreException.schemaChanged("exceeded")).isSchemaChanged())
                .isTrue();
        assertThat(received(StoreException.indexBacklog(7, null)).isIndexBacklog())
                .isTrue();
        assertThat(StoreException.validation(RefusalTexts.BEYOND_CAPACITY).refusalReason())
                .isEqualTo(RefusalReason.OTHER);
    }

    private static StoreException received(StoreException sent) {
        return new StoreException(sent.code(), sent.getMessage());
    }
}
