package io.clusterwire.nodes.reply;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.SlotStats;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.nodes.internal.ReplyFields;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.SlotRange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The reply of CLUSTER SLOT-STATS: {@code *[ *[ slot, %{ metric => integer, … } ], … ]}. In RESP2 the maps are flat arrays. */
final class SlotStatsReply {
    private SlotStatsReply() {}

    static List<SlotStats> read(RespValue reply, Problems problems) {
        ReplyFields fields = new ReplyFields(problems);
        return fields.elements(reply, "entry", value -> entry(value, fields));
    }

    private static @Nullable SlotStats entry(RespValue value, ReplyFields fields) {
        List<RespValue> parts = fields.list(value, "entry");
        if (parts == null) {
            return null;
        }
        if (parts.size() < 2) {
            fields.reportMissing("slot and metrics, found " + parts.size() + " elements");
            return null;
        }
        SlotRange slot = fields.slots(parts.get(0), parts.get(0));
        Map<String, RespValue> members = fields.members(parts.get(1), "metrics");
        if (slot == null || members == null) {
            return null;
        }
        Map<String, Long> metrics = new LinkedHashMap<>();
        members.forEach((name, metric) -> {
            if (metric.type() == RespType.INTEGER) {
                metrics.put(name, metric.longValue());
            } else {
                fields.reportUnusual(Problem.BAD_REPLY, "metric", metric, "an integer");
            }
        });
        return new SlotStats(slot.first(), metrics);
    }
}
