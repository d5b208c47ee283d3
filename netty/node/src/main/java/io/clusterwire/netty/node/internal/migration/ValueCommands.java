package io.clusterwire.netty.node.internal.migration;

import static io.clusterwire.netty.node.internal.client.Checks.require;
import static io.clusterwire.netty.node.internal.client.Checks.requireSyntax;

import io.clusterwire.netty.node.CommandDescription;
import io.clusterwire.netty.node.StoredValue;
import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.io.Lifetime;
import io.clusterwire.netty.node.internal.io.MemoryBudget;
import io.clusterwire.netty.node.internal.io.Network;
import io.clusterwire.netty.node.internal.io.Setup;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.netty.node.internal.rdb.Payload;
import java.util.Set;
import java.util.stream.Collectors;

/** The commands that move values between nodes. */
public final class ValueCommands {
    public static final String COMMANDS = """
        dump 2 readonly 1 1 1
        restore -4 write,denyoom 1 1 1
        restore-asking -4 write,denyoom,asking 1 1 1
        migrate -6 write,movablekeys,no_multi 3 3 1
        """;
    public static final Set<String> NAMES = CommandDescription.parse(COMMANDS).stream()
            .map(CommandDescription::name)
            .collect(Collectors.toUnmodifiableSet());
    private static final int MAX_FREQUENCY = 255;

    private final Values store;
    private final Member member;
    private final Network network;
    private final Lifetime lifetime;
    private final TargetLinks links;
    private final int maxValue;
    private final boolean needsChecksum;

    public ValueCommands(Values store, Member member, Network network, Lifetime lifetime, Setup setup) {
        this.store = store;
        this.member = member;
        this.network = network;
        this.lifetime = lifetime;
        links = new TargetLinks(network);
        maxValue = MemoryBudget.maxBuffer(setup.clientMemory());
        needsChecksum = !setup.options().version().isRedis(8, 4);
    }

    public void execute(Call request) {
        requireDatabase(request);
        switch (request.name()) {
            case "dump" -> dump(request);
            case "migrate" -> migrate(request);
            default -> restore(request);
        }
    }

    private void dump(Call request) {
        StoredValue value = store.read(request.bytes(1));
        if (value == null || value.isExpired()) {
            request.reply().nullValue();
        } else {
            request.reply().bulkString(Payload.write(value));
        }
    }

    private void migrate(Call request) {
        Transfer transfer = new Transfer(
                MigrateRequest.read(request), request.slot(), store, member, links, network.loop(), lifetime);
        request.client()
                .await(request, transfer.start(), reply -> request.reply().value(reply));
    }

    /** RESTORE key ttl payload [REPLACE] [ABSTTL] [IDLETIME seconds | FREQ count]. The last two matter only for eviction. */
    private void restore(Call request) {
        boolean isReplace = false;
        boolean isAbsolute = false;
        Set<String> usages = Set.of("idletime", "freq");
        for (int i = 4; i < request.size(); i++) {
            String option = request.word(i);
            if (option.equals("replace")) {
                isReplace = true;
            } else if (option.equals("absttl")) {
                isAbsolute = true;
            } else {
                requireSyntax(usages.contains(option) && i + 1 < request.size());
                usages = Set.of(option);
                checkUsage(option, request.integer(++i));
            }
        }
        byte[] key = request.bytes(1);
        require(isReplace || !member.keys().exists(key), "BUSYKEY Target key name already exists.");
        long time = request.integer(2);
        require(time >= 0, "ERR Invalid TTL value, must be >= 0");
        StoredValue value = Payload.read(request.bytes(3), maxValue, needsChecksum);
        long now = Member.now();
        long expiresAt = isAbsolute ? time : now + Math.min(time, Long.MAX_VALUE - now);
        if (time != 0 && expiresAt <= now) {
            store.delete(key);
        } else {
            store.write(key, time == 0 ? value : value.withExpiry(expiresAt));
        }
        request.replyOk();
        request.client().replyAfter(request, member.commits()::commit);
    }

    /** The source of MIGRATE sends SELECT and its keys together, so the keys arrive even if SELECT is refused. */
    public static void requireDatabase(Call request) {
        require(
                !(request.client().session().wantsOtherDatabase
                        && request.name().startsWith("restore")),
                "ERR the key is not restored, because the last SELECT was refused: this node has only database 0");
    }

    private static void checkUsage(String option, long value) {
        if (option.equals("freq")) {
            require(value >= 0 && value <= MAX_FREQUENCY, "ERR Invalid FREQ value, must be >= 0 and <= 255");
        } else {
            require(value >= 0, "ERR Invalid IDLETIME value, must be >= 0");
        }
    }
}
