import io.lettuce.core.RedisClient;

/** Runs the README's program, and sends a command with Lettuce to the server at a URI. */
final class BesideLettuce {
    public static void main(String[] arguments) {
        FourModules.main(new String[0]);
        try (RedisClient client = RedisClient.create(arguments[0])) {
            System.out.println(client.connect().sync().ping());
        }
    }
}
