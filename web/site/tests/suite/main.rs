//! Tests of the site's books (lessons, teacher's guide, manual and policy reference) and their
//! sources. They form one binary, which is linked only once and runs the slow tests in parallel.

mod guide;
mod lessons;
mod manual;
mod file_routing;
mod reference;
mod sources;
