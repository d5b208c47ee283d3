package example;

import java.util.List;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.stereotype.Service;

/** Counts articles in a hash. */
@Service
public class Stock {
    private static final RedisScript<Boolean> TAKE = RedisScript.of("""
            if tonumber(redis.call('HGET', KEYS[1], ARGV[1]) or 0) < 1 then return false end
            redis.call('HINCRBY', KEYS[1], ARGV[1], -1)
            return true
            """, Boolean.class);

    private final StringRedisTemplate redis;

    Stock(StringRedisTemplate redis) {
        this.redis = redis;
    }

    public void add(String article) {
        redis.opsForHash().increment("stock", article, 1);
    }

    public boolean take(String article) {
        return redis.execute(TAKE, List.of("stock"), article);
    }
}
