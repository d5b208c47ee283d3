package io.clusterwire.testkit;

class JavaExpiryTest extends ExpiryContract {
    @Override
    ClusterBuilder builder() {
        return Builders.create();
    }
}
