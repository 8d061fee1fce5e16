// As many as bring the metric to its target.
fn replicas(metrics) {
    ceil(metrics.replicas * metrics.value / metrics.target)
}
