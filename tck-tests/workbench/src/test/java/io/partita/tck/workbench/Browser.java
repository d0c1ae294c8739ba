package io.partita.tck.workbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.partita.tck.fixtures.Eventually;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** Headless Chromium, used as a person uses it: by the texts and labels that show. Each step waits until the page allows it. */
final class Browser implements AutoCloseable {

    /** The uppermost dialog, or else the view that shows. */
    private static final String SCOPE =
            "(document.querySelector('dialog:last-of-type') ?? document.querySelector('.view:not([hidden])'))";

    /** The parts that scroll sideways although they should not, and the fields that are too narrow to read. */
    private static final String MISFITS = """
        const all = selector => [...document.querySelectorAll(selector)].filter(e => e.clientWidth > 0);
        return [...all('html, .content, .scrolling').filter(e => e.scrollWidth > e.clientWidth),
                ...all('textarea.value').filter(e => e.clientWidth < 120)].map(e => e.tagName + '.' + e.className);
        """;

    private final Path downloads;
    private final ChromeDriver driver;

    Browser(Path downloads) {
        ChromeOptions options = new ChromeOptions()
                .setBinary(program("chromium"))
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--disable-dev-shm-usage",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                        "--window-size=1360,940")
                .setExperimentalOption(
                        "prefs",
                        Map.of(
                                "download.default_directory",
                                downloads.toString(),
                                "profile.default_content_setting_values.automatic_downloads",
                                1));
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox");
        }
        this.downloads = downloads;
        this.driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(program("chromedriver"))
                        .build(),
                options);
    }

    private static File program(String name) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> new File(folder, name))
                .filter(File::canExecute)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException(name + " is not on the PATH; install chromium and chromium-driver"));
    }

    private static void until(Eventually.Check step) {
        assertDoesNotThrow(() -> Eventually.holds(() -> {
            try {
                step.run();
            } catch (WebDriverException notYet) {
                throw new AssertionError(notYet);
            }
        }));
    }

    /** Loads the page as on a first visit. */
    void open(URI address) {
        driver.get(address.resolve("/icon.svg").toString());
        driver.executeScript("localStorage.clear(); sessionStorage.clear()");
        driver.get(address.toString());
    }

    Browser reload() {
        driver.navigate().refresh();
        return this;
    }

    void view(String name) {
        driver.findElement(By.linkText(name)).click();
        until(() -> assertThat(
                        driver.findElement(By.cssSelector("nav [aria-current]")).getText())
                .isEqualTo(name));
    }

    private WebElement element(String selector, String text) {
        Object found = driver.executeScript(
                "return [..." + SCOPE + ".querySelectorAll(arguments[0])].find(e => !e.matches(':disabled, [inert] *')"
                        + " && (e.ariaLabel ?? e.textContent) === arguments[1])",
                selector,
                text);
        assertThat(found).as("%s %s in %s", selector, text, text()).isNotNull();
        return (WebElement) found;
    }

    private String text() {
        return String.valueOf(driver.executeScript("return document.body.innerText"));
    }

    Browser click(String button) {
        until(() -> element("button, a, summary, [type=checkbox]", button).click());
        return this;
    }

    /** Clicks the button in the first row that has a text. */
    Browser clickBeside(String text) {
        until(() -> driver.findElement(By.xpath("//tr[td[contains(., '" + text + "')]]//button"))
                .click());
        return this;
    }

    /** Opens the first cell with exactly this text. The clicks carry their count, because ChromeDriver counts two that are half a second apart as single ones. */
    Browser doubleClick(String cell) {
        until(() -> {
            WebElement found = element("td", cell);
            driver.executeScript("arguments[0].scrollIntoView({block: 'center', inline: 'center'})", found);
            List<?> centre = (List<?>) driver.executeScript(
                    "const box = arguments[0].getBoundingClientRect(); return [box.x + box.width / 2, box.y +"
                            + " box.height / 2]",
                    found);
            for (int count = 1; count <= 2; count++) {
                for (String type : List.of("mousePressed", "mouseReleased")) {
                    driver.executeCdpCommand(
                            "Input.dispatchMouseEvent",
                            Map.of(
                                    "type",
                                    type,
                                    "x",
                                    centre.get(0),
                                    "y",
                                    centre.get(1),
                                    "button",
                                    "left",
                                    "clickCount",
                                    count));
                }
            }
        });
        return this;
    }

    /** Clicks a link, although a button has the same text. */
    Browser follow(String link) {
        until(() -> element("a", link).click());
        return this;
    }

    Browser back() {
        driver.navigate().back();
        return this;
    }

    /** Opens the present address in another tab, for some steps. */
    void inNewTab(Runnable steps) {
        String first = driver.getWindowHandle();
        String address = driver.getCurrentUrl();
        driver.switchTo().newWindow(WindowType.TAB).get(address);
        try {
            steps.run();
        } finally {
            driver.close();
            driver.switchTo().window(first);
        }
    }

    /** Leaves the tab with a token as after a restart of its workbench. */
    Browser forgetValidToken() {
        driver.executeScript("sessionStorage.setItem('token', 'ended')");
        return this;
    }

    Object token() {
        return driver.executeScript("return sessionStorage.getItem('token')");
    }

    /** The label of the control that has the focus. */
    String focus() {
        return driver.switchTo().activeElement().getAccessibleName();
    }

    /** Waits until the elements that a selector finds have these texts. */
    Browser lists(String selector, String... texts) {
        until(() -> assertThat(texts(selector)).as(text()).containsExactly(texts));
        return this;
    }

    /** Ends a dialog. */
    Browser confirm(String button) {
        until(() -> driver.findElement(By.tagName("dialog")));
        click(button);
        until(() ->
                assertThat(driver.findElements(By.tagName("dialog"))).as(text()).isEmpty());
        return this;
    }

    /** Replaces the text of the first field with a label. */
    Browser type(String label, CharSequence... keys) {
        until(() -> {
            WebElement field = element("input, textarea", label);
            field.sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.DELETE);
            field.sendKeys(keys);
        });
        return this;
    }

    Browser choose(String label, String option) {
        until(() -> {
            WebElement list = element("select", label);
            driver.executeScript(
                    "const [list, text] = arguments; list.selectedIndex = [...list.options].findIndex(option =>"
                            + " option.text === text); for (const kind of ['input', 'change']) list.dispatchEvent(new"
                            + " Event(kind, {bubbles: true}))",
                    list,
                    option);
        });
        return this;
    }

    /** Pastes into the editor. */
    Browser write(String sql) {
        until(() ->
                driver.executeScript(SCOPE + ".querySelector('.CodeMirror').CodeMirror.setValue(arguments[0])", sql));
        return this;
    }

    Browser press(CharSequence... keys) {
        driver.switchTo().activeElement().sendKeys(keys);
        return this;
    }

    /** Gives a file to the last button of the view that takes one. */
    Browser upload(Path file) {
        until(() -> driver.findElement(By.xpath("(//main/div[not(@hidden)]//input[@type='file'])[last()]"))
                .sendKeys(file.toString()));
        return this;
    }

    /** The file that the page has saved. It is moved away, so that a later download of that name is not taken for it. */
    Path download(String name) {
        until(() -> assertThat(downloads.resolve(name)).isNotEmptyFile());
        try {
            return Files.move(
                    downloads.resolve(name),
                    Files.createTempDirectory(downloads, "taken").resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Browser shows(String... texts) {
        until(() -> assertThat(text()).contains(texts));
        return this;
    }

    Browser lacks(String... texts) {
        until(() -> assertThat(text()).doesNotContain(texts));
        return this;
    }

    /** The texts of the elements that a selector of CSS finds. */
    List<String> texts(String selector) {
        Object texts = driver.executeScript(
                "return [...document.querySelectorAll(arguments[0])].map(e => e.innerText.trim())", selector);
        return ((List<?>) texts).stream().map(String::valueOf).toList();
    }

    /** Errors of scripts and violations of the content security policy, since the last call. */
    List<String> errors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(LogEntry::getMessage)
                .filter(line -> !line.contains("Failed to load resource"))
                .toList();
    }

    /** It also works behind a dialog. */
    private void toggleTheme() {
        driver.executeScript("document.querySelector('#theme').click()");
    }

    /** Takes some steps in a window of 420 pixels. */
    void narrow(Executable steps) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", 420, "height", 800, "deviceScaleFactor", 1, "mobile", false));
        try {
            assertDoesNotThrow(steps);
        } finally {
            driver.executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
        }
    }

    /** Checks the layout in a wide and a narrow window. If the property {@code screenshots} names a folder, it saves pictures: light, dark and narrow. */
    Browser photograph(String name) throws IOException {
        inspect(name);
        toggleTheme();
        inspect(name + "-dark");
        toggleTheme();
        narrow(() -> inspect(name + "-narrow"));
        return this;
    }

    private void inspect(String name) throws IOException {
        String folder = System.getProperty("screenshots");
        if (folder != null) {
            Files.write(Path.of(folder, name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
        }
        until(() -> assertThat((List<?>) driver.executeScript(MISFITS)).as(name).isEmpty());
    }

    @Override
    public void close() {
        driver.quit();
    }
}
