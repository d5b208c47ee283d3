package io.clusterwire.resp.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespValue;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CacheableTest {
    private static final CommandTable BUILT_IN = CommandTable.builtIn();

    @ParameterizedTest
    @CsvSource({
        "true, GET MGET EXISTS TYPE LCS LRANGE ZRANGE ZUNION SINTERCARD XRANGE GEOSEARCH BITFIELD_RO ARSCAN VEMB",
        "true, HGETALL HKEYS SMEMBERS SUNION",
        "true, JSON.GET BF.EXISTS CMS.QUERY",
        "false, TTL PTTL HTTL HPTTL STTL SPTTL EXPIRETIME HEXPIRETIME",
        "false, SRANDMEMBER HRANDFIELD ZRANDMEMBER VRANDMEMBER VSIM",
        "false, SCAN HSCAN SSCAN ZSCAN PHSCAN CLUSTERSCAN BF.SCANDUMP",
        "false, TOUCH PFCOUNT SET GETEX GETDEL GEORADIUS BITFIELD WATCH SPUBLISH CF.COMPACT",
        "false, SORT_RO JSON.MGET TS.GET TS.RANGE TS.MGET FT.SEARCH FT.GET",
        "false, XREAD TS.READ EVAL_RO EVALSHA_RO FCALL_RO",
        "false, KEYS DBSIZE RANDOMKEY PING TIME LOLWUT",
        "false, DUMP XPENDING ARINFO VINFO TS.INFO BF.INFO",
        "false, MEMORY|USAGE OBJECT|ENCODING OBJECT|OTHER XINFO|STREAM XINFO|GROUPS JSON.DEBUG|MEMORY",
    })
    void builtInCommands(boolean cacheable, String names) {
        for (String name : names.split(" ", -1)) {
            assertThat(isCacheable(BUILT_IN, name)).as(name).isEqualTo(cacheable);
        }
    }

    @Test
    void everyCacheableCommandIsAPlainRead() {
        assertThat(BUILT_IN.commands())
                .filteredOn(CommandInfo::isCacheable)
                .hasSize(95)
                .allMatch(CommandInfo::isPlainRead);
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-5.0.14", "redis-6.2.16", "redis-7.2.6", "redis-8.9-dev", "valkey-9.1.0"})
    void releasedServersChangeNothing(String server) {
        assertThat(cacheable(BUILT_IN.extendedBy(CommandTableTest.reply(server))))
                .isEqualTo(cacheable(BUILT_IN));
    }

    @ParameterizedTest
    @CsvSource({
        "true, readonly module, '', RO",
        "true, readonly module, '', RW access update", // The default of a module without key specifications.
        "true, readonly, nondeterministic_output_order, RO",
        "true, readonly, request_policy:multi_shard later_tip, RO",
        "false, readonly, nondeterministic_output, RO",
        "false, readonly, request_policy:multi_shard dont_cache, RO",
        "false, '', '', RO",
        "false, write, '', RW",
        "false, readonly write, '', RO",
        "false, readonly blocking, '', RO",
        "false, readonly no_mandatory_keys, '', RO",
        "false, readonly movablekeys, '', RO",
        "false, readonly, '', RO incomplete",
        "false, readonly, '', not_key",
    })
    void theServerDescribesANewCommand(boolean cacheable, String flags, String tips, String keyFlags) {
        String key = key(keyFlags, 1);
        CommandTable table = extend(
                command("mod.get", flags, tips, key, ""),
                command("mod", "readonly", "", key, command("mod|get", flags, tips, key, "")));
        assertThat(isCacheable(table, "MOD.GET")).isEqualTo(cacheable);
        assertThat(isCacheable(table, "MOD|GET")).isEqualTo(cacheable);
        assertThat(isCacheable(table, "MOD|OTHER")).isFalse();
        assertThat(isCacheable(table.extendedBy(RespValue.parse("*[]")), "MOD.GET"))
                .isEqualTo(cacheable);
    }

    @Test
    void aNewCommandWithoutKeysIsNotCacheable() {
        assertThat(isCacheable(extend(command("mod.size", "readonly", "", "", "")), "MOD.SIZE"))
                .isFalse();
    }

    @Test
    void aServerWithoutTipsAddsNoCacheableCommand() {
        CommandTable table = extend(
                "*[$\"mod.get\", :2, *[+\"readonly\"], :1, :1, :1]",
                "*[$\"mod.len\", :2, *[+\"readonly\"], :1, :1, :1, *[+\"@read\"]]",
                "*[$\"json.get\", :-2, *[+\"readonly\"], :1, :1, :1]");
        assertThat(cacheable(table)).isEqualTo(cacheable(BUILT_IN));
    }

    @ParameterizedTest
    @ValueSource(strings = {"touch", "httl", "sttl", "ts.info", "json.mget", "json.debug", "ft.search", "cf.compact"})
    void missingTipsMakeNoKnownCommandCacheable(String name) {
        assertThat(isCacheable(extend(command(name, "readonly", "", key("RO", 1), "")), name))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "true, get, readonly, '', 1",
        "false, get, readonly, dont_cache, 1",
        "true, JSON.GET, readonly, '', 1",
        "false, JSON.GET, readonly, dont_cache, 1",
        "false, JSON.GET, readonly, nondeterministic_output, 1",
        "false, JSON.GET, write, '', 1",
        "false, JSON.GET, readonly, '', 2",
    })
    void aServerCanRuleOutAKnownCommand(boolean cacheable, String name, String flags, String tips, int key) {
        assertThat(isCacheable(extend(command(name, flags, tips, key("RO", key), "")), name))
                .isEqualTo(cacheable);
        assertThat(isCacheable(BUILT_IN, name)).isTrue();
    }

    @Test
    void declaredCommandsAreNotCacheable() {
        CommandTable table = BUILT_IN.declaring("mod.get 2 readonly 1 1 1\nget 3 readonly 2 2 1")
                .extendedBy(RespValue.parse("*[" + command("mod.get", "readonly", "", key("RO", 1), "") + "]"));
        assertThat(isCacheable(table, "MOD.GET")).isFalse();
        assertThat(isCacheable(table, "GET")).isFalse();
        assertThat(isCacheable(table, "MGET")).isTrue();
    }

    private static boolean isCacheable(CommandTable table, String name) {
        return new CommandCursor(table)
                .read(CommandCursorTest.words(name.replace('|', ' ')))
                .info()
                .isCacheable();
    }

    private static List<String> cacheable(CommandTable table) {
        return table.commands().stream()
                .filter(CommandInfo::isCacheable)
                .map(CommandInfo::name)
                .sorted()
                .toList();
    }

    private static CommandTable extend(String... commands) {
        return BUILT_IN.extendedBy(RespValue.parse("*[" + String.join(", ", commands) + "]"));
    }

    private static String command(String name, String flags, String tips, String key, String subcommand) {
        return "*[$\"" + name + "\", :-2, " + array(flags) + ", :1, :1, :1, *[], " + array(tips) + ", *[" + key
                + "], *[" + subcommand + "]]";
    }

    private static String key(String flags, int index) {
        return "*[$\"flags\", " + array(flags)
                + ", $\"begin_search\", *[$\"type\", $\"index\", $\"spec\", *[$\"index\", :" + index + "]], "
                + "$\"find_keys\", *[$\"type\", $\"range\", $\"spec\", "
                + "*[$\"lastkey\", :0, $\"keystep\", :1, $\"limit\", :0]]]";
    }

    private static String array(String words) {
        return Arrays.stream(words.split(" ", -1))
                .filter(word -> !word.isEmpty())
                .map(word -> "+\"" + word + "\"")
                .collect(Collectors.joining(", ", "*[", "]"));
    }
}
