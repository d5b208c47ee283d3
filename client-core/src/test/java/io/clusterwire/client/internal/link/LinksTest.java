package io.clusterwire.client.internal.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.clusterwire.client.internal.state.Link;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.resp.RespLimits;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LinksTest {
    private final Links links = new Links();
    private final Node node = new Node(InetSocketAddress.createUnresolved("a", 1), 1);

    private Link open() {

        Link link = new Link(links.nextId(), node, Link.Use.ORDINARY, 0, RespLimits.DEFAULT);
        links.open(link);
        return link;
    }

    /** Every second connection is closed before the next ones are opened. */
    @Test
    void neverUsesANumberTwice() {
        List<Link> open = new ArrayList<>();
        Set<Integer> numbers = new HashSet<>();
        for (int i = 0; i < 200; i++) {
            Link link = open();
            assertTrue(numbers.add(link.id()));
            if (i % 2 == 0) {
                open.add(link);
            } else {
                assertTrue(links.remove(link));
                assertFalse(links.remove(link));
                assertNull(links.get(link.id()));
            }
        }
        open.forEach(link -> assertSame(link, links.get(link.id())));
        assertEquals(Set.copyOf(open), Set.copyOf(links.all()));
    }

    @Test
    void doesNotReportAConnectionThatIsClosedBeforeItIsOpened() {
        links.close(open());
        assertFalse(links.nextToClose() || links.nextToOpen() || links.nextToWrite());
    }

    @Test
    void reportsAClosedConnectionOnce() {
        Link link = open();
        assertTrue(links.nextToOpen());
        links.close(link);
        links.close(link);
        assertTrue(links.nextToClose());
        assertSame(link, links.current());
        assertFalse(links.nextToClose() || links.nextToOpen() || links.nextToWrite());
    }
}
