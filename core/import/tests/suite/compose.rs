//! Compose files as people have them: each rule with a small file and its right value, and some whole applications.

mod applications;
mod deploy;
mod files;
mod services;
mod variables;

use switchyard_base::clock::Time;
use switchyard_import::{Imported, open_beside};
use switchyard_scenario::{Scenario, ScenarioError, ServiceSpec};
use switchyard_world::view::View;
use switchyard_world::world::World;

/// A file by its path, and its text.
type File<'a> = (&'a str, &'a str);

/// What became of a file.
struct Opened(Imported);

/// What becomes of the first file, the others being beside it.
fn open(files: &[File]) -> Result<Imported, ScenarioError> {
    let beside = |path: &str| files[1..].iter().find(|file| file.0 == path).map(|file| file.1.as_bytes().to_vec());
    open_beside(None, files[0].0, files[0].1.as_bytes(), &beside)
}

#[track_caller]
fn read_all(files: &[File]) -> Opened {
    let imported = open(files).unwrap_or_else(|error| panic!("{error}\n{}", files[0].1));
    let scenario = &imported.scenario;
    assert_eq!(Scenario::parse(&scenario.to_yaml()).as_ref(), Ok(scenario), "it reads back as it was written");
    Opened(imported)
}

#[track_caller]
fn read(text: &str) -> Opened {
    read_all(&[("compose.yaml", text)])
}

#[track_caller]
fn refused(files: &[File], expected: &str) {
    match open(files) {
        Ok(imported) => panic!("this was taken: {imported:?}"),
        Err(error) => assert_eq!(error.to_string(), expected, "\n{}", files[0].1),
    }
}

impl Opened {
    #[track_caller]
    fn service(&self, name: &str) -> &ServiceSpec {
        let services = &self.0.scenario.services;
        services.iter().find(|service| service.name == name).unwrap_or_else(|| panic!("there is no {name}"))
    }

    /// The services that another one waits for.
    #[track_caller]
    fn needs(&self, name: &str) -> Vec<&str> {
        self.service(name).depends_on.keys().map(String::as_str).collect()
    }

    /// The names of all services.
    fn names(&self) -> Vec<&str> {
        self.0.scenario.services.iter().map(|service| service.name.as_str()).collect()
    }

    #[track_caller]
    fn tells(&self, part: &str) {
        assert!(self.0.ignored.iter().any(|note| note.contains(part)), "{part:?} is not in {:#?}", self.0.ignored);
    }

    #[track_caller]
    fn tells_nothing_of(&self, part: &str) {
        assert!(!self.0.ignored.iter().any(|note| note.contains(part)), "{part:?} is in {:#?}", self.0.ignored);
    }

    /// The end of a run with some values replaced.
    #[track_caller]
    fn end(&self, sets: &[(&str, &str)]) -> View {
        let mut world = World::new(&self.0.scenario.with(sets).unwrap()).unwrap();
        world.run(Time::NEVER, &mut ());
        world.view()
    }

    /// Every service at the end of a run: its containers that are ready or have completed.
    #[track_caller]
    fn ends(&self, expected: &[(&str, u16)]) {
        let view = self.end(&[]);
        let found: Vec<_> = view.services.iter().map(|it| (it.name.as_str(), it.ready + it.completed)).collect();
        assert_eq!(found, expected, "{:#?}", self.0.ignored);
    }
}
