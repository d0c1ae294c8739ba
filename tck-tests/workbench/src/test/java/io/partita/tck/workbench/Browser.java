package io.partita.tck.workbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.partita.tck.fixtures.Eventually;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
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
                "return [..." + SCOPE + ".querySelectorAll(arguments[0])]"
                        + ".find(e => !e.disabled && (e.ariaLabel ?? e.textContent) === arguments[1])",
                selector,
                text);
        assertThat(found).as("%s %s in %s", selector, text, text()).isNotNull();
        return (WebElement) found;
    }

    private String text() {
        return String.valueOf(driver.executeScript("return document.body.innerText"));
    }

    Browser click(String button) {
        until(() -> element("button", button).click());
        return this;
    }

    /** Clicks the button in the first row that has a text. */
    Browser clickBeside(String text) {
        until(() -> driver.findElement(By.xpath("//tr[td[contains(., '" + text + "')]]//button"))
                .click());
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
                    "const [list, text] = arguments; list.selectedIndex = [...list.options].findIndex(option => option.text === text);"
                            + " for (const kind of ['input', 'change']) list.dispatchEvent(new Event(kind, {bubbles: true}))",
                    list,
                    option);
        });
        return this;
    }

    /** Pastes into the editor. */
    Browser write(String sql) {
        until(() ->
                driver.executeScript("document.querySelector('.CodeMirror').CodeMirror.setValue(arguments[0])", sql));
        return this;
    }

    Browser press(CharSequence... keys) {
        driver.switchTo().activeElement().sendKeys(keys);
        return this;
    }

    Browser upload(Path file) {
        until(() -> driver.findElement(By.cssSelector(".view:not([hidden]) [type=file]"))
                .sendKeys(file.toString()));
        return this;
    }

    /** The file that the page has saved. */
    Path download(String name) {
        until(() -> assertThat(downloads.resolve(name)).isNotEmptyFile());
        return downloads.resolve(name);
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
        return driver.findElements(By.cssSelector(selector)).stream()
                .map(WebElement::getText)
                .toList();
    }

    /** Errors of scripts and violations of the content security policy, since the last call. */
    List<String> errors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(LogEntry::getMessage)
                .filter(line -> !line.contains("Failed to load resource"))
                .toList();
    }

    void toggleTheme() {
        driver.findElement(By.id("theme")).click();
    }

    /** Saves a picture for the manual, if the property {@code screenshots} names a folder. */
    void photograph(String name) throws IOException {
        String folder = System.getProperty("screenshots");
        if (folder != null) {
            Files.write(Path.of(folder, name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
        }
    }

    @Override
    public void close() {
        driver.quit();
    }
}
