//! Tests of the Compose importer: a small file for each rule, and some whole applications.

mod applications;
mod deploy;
mod dotenv;
mod files;
mod interpolation;
mod jobs;
mod paths;
mod scalars;
mod services;
mod variables;

use switchyard_base::clock::Time;
use switchyard_import::{Imported, open_with_loader};
use switchyard_scenario::{Scenario, ScenarioError, ServiceSpec};
use switchyard_world::view::View;
use switchyard_world::world::World;

/// A file's path and contents.
type File<'a> = (&'a str, &'a str);

/// An import result, with helpers for assertions.
struct ImportedProject(Imported);

/// Imports the first of `files`, and makes the others available to it.
fn try_import_files(files: &[File]) -> Result<Imported, ScenarioError> {
    let loader = |path: &str| {
        files[1..].iter().find(|(name, _)| *name == path).map(|(_, text)| text.as_bytes().to_vec())
    };
    let (name, text) = files[0];
    open_with_loader(None, name, text.as_bytes(), &loader)
}

#[track_caller]
fn import_files(files: &[File]) -> ImportedProject {
    let imported =
        try_import_files(files).unwrap_or_else(|error| panic!("{error}\n{}", files[0].1));
    let scenario = &imported.scenario;
    assert_eq!(
        Scenario::parse(&scenario.to_yaml()).as_ref(),
        Ok(scenario),
        "it reads back as it was written"
    );
    ImportedProject(imported)
}

#[track_caller]
fn import_compose(text: &str) -> ImportedProject {
    import_files(&[("compose.yaml", text)])
}

#[track_caller]
fn assert_rejected(files: &[File], expected: &str) {
    match try_import_files(files) {
        Ok(imported) => panic!("invalid input was accepted: {imported:?}"),
        Err(error) => assert_eq!(error.to_string(), expected, "\n{}", files[0].1),
    }
}

impl ImportedProject {
    #[track_caller]
    fn service(&self, name: &str) -> &ServiceSpec {
        let services = &self.0.scenario.services;
        services
            .iter()
            .find(|service| service.name == name)
            .unwrap_or_else(|| panic!("there is no {name}"))
    }

    /// Returns the names of the services that the service `name` depends on.
    #[track_caller]
    fn dependencies(&self, name: &str) -> Vec<&str> {
        self.service(name).depends_on.keys().map(String::as_str).collect()
    }

    /// Returns the names of all services.
    fn service_names(&self) -> Vec<&str> {
        self.0.scenario.services.iter().map(|service| service.name.as_str()).collect()
    }

    /// Asserts that one of the importer's notes on what it ignored contains `part`.
    #[track_caller]
    fn expect_import_notice(&self, part: &str) {
        assert!(
            self.0.ignored.iter().any(|note| note.contains(part)),
            "{part:?} is not in {:#?}",
            self.0.ignored
        );
    }

    #[track_caller]
    fn expect_no_note(&self, part: &str) {
        assert!(
            !self.0.ignored.iter().any(|note| note.contains(part)),
            "{part:?} is in {:#?}",
            self.0.ignored
        );
    }

    /// Runs the scenario with `overrides` applied, and returns a snapshot of the final state.
    #[track_caller]
    fn run_to_end(&self, overrides: &[(&str, &str)]) -> View {
        let mut world = World::new(&self.0.scenario.with(overrides).unwrap()).unwrap();
        world.run(Time::NEVER, &mut ());
        world.view()
    }

    /// Runs the scenario, and asserts each service's final number of ready or completed containers.
    #[track_caller]
    fn expect_final_containers(&self, expected: &[(&str, u16)]) {
        let view = self.run_to_end(&[]);
        let found: Vec<_> = view
            .services
            .iter()
            .map(|service| (service.name.as_str(), service.ready + service.completed))
            .collect();
        assert_eq!(found, expected, "{:#?}", self.0.ignored);
    }
}
