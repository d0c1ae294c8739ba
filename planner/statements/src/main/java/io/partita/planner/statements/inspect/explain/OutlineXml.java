package io.partita.planner.statements.inspect.explain;

import com.google.common.xml.XmlEscapers;
import java.math.BigDecimal;
import java.util.stream.Collectors;

/** Writes an outline with the elements of PostgreSQL's plans, which DBeaver draws as a tree. */
final class OutlineXml {
    private OutlineXml() {}

    static String of(Outline outline) {
        return "<explain xmlns=\"http://www.postgresql.org/2009/explain\">" + element("Query", plan(outline))
                + "</explain>";
    }

    private static String plan(Outline outline) {
        String inputs = outline.inputs().stream().map(OutlineXml::plan).collect(Collectors.joining());
        return element(
                "Plan",
                text("Node-Type", outline.step())
                        + outline.details().stream().map(OutlineXml::detail).collect(Collectors.joining())
                        + (inputs.isEmpty() ? "" : element("Plans", inputs)));
    }

    private static String detail(Outline.Detail detail) {
        if (detail instanceof Outline.Figures figures) {
            return figures.figures().stream()
                    .map(figure -> text(
                            figures.name() + "-" + figure.name(),
                            BigDecimal.valueOf(figure.value())
                                    .stripTrailingZeros()
                                    .toPlainString()))
                    .collect(Collectors.joining());
        }
        return text(
                detail.name(),
                detail instanceof Outline.Lines lines
                        ? String.join("\n", lines.lines())
                        : ((Outline.Text) detail).text());
    }

    private static String text(String name, String text) {
        return element(
                name.replaceAll("\\W", "-"), XmlEscapers.xmlContentEscaper().escape(text));
    }

    private static String element(String name, String content) {
        return "<" + name + ">" + content + "</" + name + ">";
    }
}
