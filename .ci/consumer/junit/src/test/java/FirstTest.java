class FirstTest extends SharedCluster {}
