package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.Finding.SLOT_OWNER_DIFFERS;
import static io.clusterwire.nodes.check.guards.Checks.actions;
import static io.clusterwire.nodes.check.guards.Checks.repairs;
import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that claims a slot with a new epoch takes it from the node that serves its keys. */
class DisputedSlotGuardsTest {
    private static Listing ownedBy(int owner) {
        Listing others = HEALTHY.primary(1, "1-99");
        return others.primary(
                owner, "0 " + List.of("1-99", "100-199", "200-16383").get(owner - 1));
    }

    @Test
    void shouldNotClaimASlotThatAnOwnerServes() {
        assertThat(actions(ownedBy(2).at(1), ownedBy(1).at(2))).containsExactly("claim 1 2 0");
        assertThat(repairs(SLOT_OWNER_DIFFERS, ownedBy(1).at(1), ownedBy(2).at(2)))
                .isEmpty();
    }

    @Test
    void shouldNotClaimASlotWithoutTheViewsOfBothOwners() {
        assertThat(repairs(SLOT_OWNER_DIFFERS, ownedBy(2).at(1), ownedBy(1).at(3)))
                .isEmpty();
    }

    @Test
    void shouldNotChooseBetweenTwoOfThreeOwners() {
        assertThat(repairs(
                        SLOT_OWNER_DIFFERS,
                        ownedBy(2).at(1),
                        ownedBy(3).at(2),
                        ownedBy(1).at(3)))
                .isEmpty();
    }
}
