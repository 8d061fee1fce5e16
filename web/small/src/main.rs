//! Starts the small program: the playground with only the cluster picture, the opening story and
//! the game. For anything else it hands its run over to the whole playground.

fn main() {
    switchyard_base::program::set_small(true);
    switchyard_web::programs::small::start();
}
