package io.clusterwire.netty.client;

import java.util.Objects;

/**
 * A user with a password or token. Immutable.
 *
 * @param user the user; {@code default} if there is only a password
 * @param password the password or token
 */
public record Credentials(String user, String password) {
    /**
     * Creates credentials.
     *
     * @param user not null
     * @param password not null
     */
    public Credentials {
        Objects.requireNonNull(user, "user");
        Objects.requireNonNull(password, "password");
    }

    /** {@return the user, without the password} */
    @Override
    public String toString() {
        return "Credentials[user=" + user + "]";
    }
}
