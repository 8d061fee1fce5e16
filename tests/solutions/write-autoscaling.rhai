let load = 5.0;

fn replicas(metrics) {
    load = 0.6 * load + 0.4 * metrics.busy;
    1.4 * load + 2
}
