import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.Request;

/** Runs the README's program, and sends a command with Vert.x to the server at a URI. */
final class BesideVertx {
    public static void main(String[] arguments) {
        FourModules.main(new String[0]);
        Vertx vertx = Vertx.vertx();
        try {
            Redis client = Redis.createClient(vertx, arguments[0]);
            System.out.println(client.send(Request.cmd(Command.PING)).await());
        } finally {
            vertx.close().await();
        }
    }
}
