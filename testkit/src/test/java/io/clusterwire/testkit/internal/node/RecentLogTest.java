package io.clusterwire.testkit.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.System.Logger.Level;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class RecentLogTest {
    @Test
    void shouldWriteAsciiDigitsInAnyLocale() {
        RecentLog log = new RecentLog();
        Locale before = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("ar-EG"));
        try {
            log.log(Level.INFO, "{0} keys", 12);
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, before);
        }

        assertThat(log.lines()).singleElement().asString().endsWith("12 keys");
    }
}
