package io.clusterwire.netty.node.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;

/** The password of clients ({@code requirepass}) and the one for the primary ({@code masterauth}). Empty means none. */
public final class Passwords {
    private byte[] own = {};
    private byte[] primary = {};

    public boolean isRequired() {
        return own.length > 0;
    }

    public boolean accepts(byte[] attempt) {
        return !isRequired() || MessageDigest.isEqual(attempt, own);
    }

    public byte[] own() {
        return own;
    }

    public byte[] primary() {
        return primary;
    }

    public void set(byte[] own, byte[] primary) {
        this.own = own;
        this.primary = primary;
    }

    public void setBoth(String text) {
        set(text.getBytes(UTF_8), text.getBytes(UTF_8));
    }
}
