// Follows a moving average of the load.
const headroom = param(1.5, 1.0, 4.0);
let load = 0.0;

fn replicas(metrics) {
    load = 0.5 * load + 0.5 * metrics.backlog;
    ceil(headroom * load / metrics.slots)
}
