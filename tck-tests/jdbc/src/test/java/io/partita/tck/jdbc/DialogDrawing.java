package io.partita.tck.jdbc;

/** A sketch of a dialog in SVG: a title, labelled fields and a button. */
final class DialogDrawing {
    private static final int LINE = 36;

    private final StringBuilder shapes = new StringBuilder();
    private int top = 50;

    DialogDrawing(String title) {
        box(1, 1, 758, 34, "#e4e9f0");
        text(16, 23, title);
    }

    DialogDrawing field(String label, String value) {
        text(16, top + 18, label);
        box(230, top, 514, 26, "#ffffff");
        text(238, top + 18, value);
        top += LINE;
        return this;
    }

    /** Ends the drawing with the button to click. */
    String button(String label) {
        text(16, top + 24, "A drawing, not a screenshot");
        box(604, top + 6, 140, 26, "#cfe3ff");
        text(616, top + 24, label);
        return """
    <svg xmlns="http://www.w3.org/2000/svg" width="760" height="%s" font-family="sans-serif" font-size="13">
    <rect x="1" y="1" width="758" height="%s" fill="#f6f8fa" stroke="#8c959f"/>
    %s</svg>
    """.formatted(top + 46, top + 44, shapes);
    }

    private void box(int x, int y, int width, int height, String fill) {
        shapes.append("<rect x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\" fill=\"%s\" stroke=\"#8c959f\"/>\n"
                .formatted(x, y, width, height, fill));
    }

    private void text(int x, int y, String text) {
        shapes.append("<text x=\"%s\" y=\"%s\">%s</text>\n"
                .formatted(x, y, text.replace("&", "&amp;").replace("<", "&lt;")));
    }
}
