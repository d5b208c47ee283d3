class SecondTest extends SharedCluster {}
