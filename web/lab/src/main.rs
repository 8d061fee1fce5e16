//! The entry point of the laboratory, the web page for experiments on consistency and replication
//! protocols.

fn main() {
    switchyard_lab::start();
}
