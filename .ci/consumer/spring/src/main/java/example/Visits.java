package example;

import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.stereotype.Service;

/** Counts the visits of pages. */
@Service
public class Visits {
    private final StringRedisTemplate redis;

    Visits(StringRedisTemplate redis) {
        this.redis = redis;
    }

    public long add(String page) {
        return redis.opsForValue().increment(page);
    }

    public long count(String page) {
        String count = redis.opsForValue().get(page);
        return count == null ? 0 : Long.parseLong(count);
    }
}
