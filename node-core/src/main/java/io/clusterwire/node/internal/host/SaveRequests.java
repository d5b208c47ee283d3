package io.clusterwire.node.internal.host;

/**
 * Decides which state must be on disk before frames are sent. A frame contains the state at the time it is written, so all frames wait while a
 * change that must survive a crash is not saved.
 */
public final class SaveRequests {
    private boolean wanted;
    private boolean wantedDurably;
    private boolean saving;
    private boolean savingDurably;

    public void save() {
        wanted = true;
    }

    public void saveDurably() {
        wanted = true;
        wantedDurably = true;
    }

    /** {@return whether the host must save now} One save runs at a time. */
    public boolean begin() {
        if (!wanted || saving) {
            return false;
        }
        saving = true;
        savingDurably = wantedDurably;
        wanted = false;
        wantedDurably = false;
        return true;
    }

    public boolean isDurable() {
        return savingDurably;
    }

    public void saved() {
        saving = false;
        savingDurably = false;
    }

    public boolean holdsFrames() {
        return wantedDurably || savingDurably;
    }
}
