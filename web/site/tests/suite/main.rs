//! The books, and the sources that they are made of. One program: each is linked by itself, and its slow tests run side by side.

mod guide;
mod lessons;
mod manual;
mod offline;
mod pages;
mod places;
mod reference;
mod sources;
