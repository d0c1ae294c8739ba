package io.partita.examples.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.sql.Connection;
import java.sql.DriverManager;
import net.sf.jasperreports.engine.JRPrintText;
import net.sf.jasperreports.engine.JasperExportManager;
import net.sf.jasperreports.engine.JasperPrint;
import org.junit.jupiter.api.Test;

/** The example for JasperReports. */
class JasperTest extends SharedDatabase {
    @Test
    void theReportHasTheSums() throws Exception {
        try (Connection connection = DriverManager.getConnection(URL)) {
            DbUnitFixture.load(connection);
            JasperPrint report = JasperSales.fill(connection);
            assertThat(report.getPages().get(0).getElements())
                    .map(element -> ((JRPrintText) element).getFullText())
                    .endsWith("Ada", "Wien", "2", "65.50", "Grace", "Köln", "1", "7.00");
            assertThat(JasperExportManager.exportReportToPdf(report)).startsWith('%', 'P', 'D', 'F');
        }
    }
}
