package io.clusterwire.routing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a second execution of a command changes. */
class IdempotenceTest {
    private final Commands commands = new Commands();

    private Idempotence rule(String line) {
        commands.route(line);
        return commands.routing.idempotence();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET k",
                "PING",
                "SET k v",
                "SET k v EX 10 KEEPTTL",
                "SET k nx",
                "MSET a 1 b 2",
                "MSETEX 1 a nx EX 10",
                "LSET l 0 v",
                "EXPIRE k 10",
                "PEXPIRE k 1000",
                "PFMERGE d a",
                "SUNIONSTORE d a b",
                "BITOP AND d a b",
                "ZRANGESTORE d a 0 -1",
                "RESTORE k 0 x REPLACE",
                "SORT k BY x",
                "SORT k STORE d",
                "GEORADIUS k 1 2 3 km",
                "EVAL_RO s 1 k",
                "XADD s IDMP p 1 * f v"
            })
    void nothing(String line) {
        assertThat(rule(line)).isEqualTo(Idempotence.SAME_REPLY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DEL k",
                "EXPIRE k 0",
                "EXPIRE k -10",
                "PEXPIRE k 999",
                "EXPIREAT k 4000000000",
                "SADD s m",
                "HSET h f v",
                "SET k v NX",
                "SET k v get",
                "SET k v EX 10 IFEQ old",
                "SETNX k v",
                "MSETEX 1 a 1 NX",
                "ZADD z 1 m",
                "ZADD z 9 m",
                "ZADD z CH -1 m",
                "GEOADD g 1 2 m",
                "GETDEL k",
                "RENAME {a}1 {a}2",
                "XADD s 5-0 f v",
                "XADD s 5-9 f v",
                "XADD s NOMKSTREAM MAXLEN ~ 100 LIMIT 5 5 f *",
                "XGROUP CREATE s g $"
            })
    void theReply(String line) {
        assertThat(rule(line)).isEqualTo(Idempotence.SAME_DATA);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INCR k",
                "LPUSH l v",
                "LPOP l",
                "APPEND k v",
                "SPOP s",
                "PUBLISH c m",
                "EVAL s 0",
                "FLUSHALL",
                "EXEC",
                "ZADD z INCR 1 m",
                "ZADD z GT 1 m",
                "EXPIRE k 10 GT",
                "SUNIONSTORE d a d",
                "SUNIONSTORE ab cd ab",
                "BITOP NOT d d",
                "RESTORE k 0 x",
                "SORT k STORE k",
                "SORT k BY d* STORE d",
                "GEORADIUS k 1 2 3 km STORE d STORE k",
                "XADD s * f v",
                "XADD s MAXLEN 100 5-* f v",
                "XADD s MAXLEN = 100 * f v",
                "XADD s MINID ~ 5 LIMIT 10 * f v",
                "XADD s",
                "ZADD z",
                "ZADD z CH",
                "XGROUP SETID s g 0",
                "XREADGROUP GROUP g c STREAMS s >",
                "NOSUCH k",
                "ARSET a 1 v"
            })
    void theData(String line) {
        assertThat(rule(line)).isEqualTo(Idempotence.NONE);
    }
}
