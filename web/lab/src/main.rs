//! The program of the laboratory's page.

fn main() {
    switchyard_lab::start();
}
