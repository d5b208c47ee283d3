package io.clusterwire.testkit;

class JavaRepairTest extends RepairContract {
    @Override
    ClusterBuilder builder() {
        return Builders.create();
    }
}
