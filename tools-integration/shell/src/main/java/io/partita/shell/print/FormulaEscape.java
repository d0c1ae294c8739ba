package io.partita.shell.print;

/**
 * Keeps a spreadsheet from evaluating text, by an apostrophe before it. Text that already looks escaped gets one more
 * apostrophe, so that removing one always restores the original.
 */
public final class FormulaEscape {
    private static final String FORMULA_STARTS = "=+-@\t\r\n";

    private FormulaEscape() {}

    static String escaped(String text) {
        return isFormula(text) ? "'" + text : text;
    }

    /** Returns the text as it was before it was escaped. */
    public static String restored(String text) {
        return text.startsWith("'") && isFormula(text) ? text.substring(1) : text;
    }

    /** Spaces do not protect a formula, because a spreadsheet may trim them. */
    private static boolean isFormula(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) != '\'' && text.charAt(i) != ' ') {
                return FORMULA_STARTS.indexOf(text.charAt(i)) >= 0;
            }
        }
        return false;
    }
}
