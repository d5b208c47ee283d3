package io.clusterwire.routing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Data that looks like an option, and options that end early, must not make a write seem safe to repeat. */
class IdempotenceArgumentsTest {
    @ParameterizedTest
    @CsvSource(delimiter = ':', quoteCharacter = '\'', textBlock = """
            RPUSH l block $                         : NONE
            XREAD STREAMS s $                       : SAME_REPLY
            XREAD BLOCK 0 STREAMS s 0               : SAME_REPLY
            XREAD BLOCK 0 STREAMS s $               : NONE
            XREAD BLOCK 0 STREAMS {s}1 {s}2 + 0     : NONE
            XREAD BLOCK 0 STREAMS $ 0               : SAME_REPLY
            XREAD BLOCK 0 STREAMS + 0               : SAME_REPLY
            XREAD STREAMS block $                   : SAME_REPLY
            TS.READ s $ BLOCK 0 1                   : NONE
            ts.read s + block 0 2                   : NONE
            TS.READ s 1700 BLOCK 0 1                : SAME_REPLY
            TS.READ $ - BLOCK 0 1                   : SAME_REPLY
            TS.READ s +                             : SAME_REPLY
            XADD s * f 1                            : NONE
            XADD s 5-* f 1                          : NONE
            XADD s * idmp v                         : NONE
            XADD s NOMKSTREAM * f 1                 : NONE
            XADD s MAXLEN 100 * f 1                 : NONE
            XADD s MAXLEN = 100 * f 1               : NONE
            XADD s MINID ~ 5 LIMIT 10 * f 1         : NONE
            XADD s MAXLEN                           : NONE
            XADD s MAXLEN 100 5 f v                 : SAME_DATA
            XADD s MAXLEN = 100 5 f v               : SAME_DATA
            XADD s IDMPAUTO p * f v                 : SAME_REPLY
            ZADD z CH INCR 1 m                      : NONE
            ZADD z "" m                             : NONE
            SORT k GET d* STORE d                   : NONE
            SORT k BY x STORE                       : SAME_REPLY
            SORT k STORE kk                         : SAME_REPLY
            GEORADIUS k 1 2 3 km STOREDIST k        : NONE
            GEORADIUSBYMEMBER k m 3 km STOREDIST d  : SAME_REPLY
            ZUNIONSTORE d 2 a d                     : NONE
            SUNIONSTORE dd d                        : SAME_REPLY
            SET k v XX                              : SAME_DATA
            """)
    void findsTheRule(String line, Idempotence expected) {
        Commands commands = new Commands();
        commands.route(line);
        assertThat(commands.routing.idempotence()).isEqualTo(expected);
    }
}
