//! A Compose project: its files merged into one, with their includes and variables.

use super::extends;
use super::files::{Files, folder, join, owned};
use super::merge::merge;
use super::variables::Variables;
use crate::tree::{entries, field, read_each, text};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::rc::Rc;
use switchyard_base::hint::short;
use switchyard_base::yaml::{Mark, Node, Pair, ReadError, Value};
use switchyard_scenario::SERVICES;

/// How deep files may include each other.
const DEPTH_MAX: usize = 16;

/// Files that go above the first one by their names alone: the first of them that is there.
const OVERRIDES: [&str; 4] =
    ["compose.override.yml", "compose.override.yaml", "docker-compose.override.yml", "docker-compose.override.yaml"];

/// Files that have a folder and variables in common.
#[derive(Default)]
pub(super) struct Project {
    /// Where relative paths begin, seen from the first file.
    folder: String,
    pub variables: Variables,
    /// The files that led here by `include`, the first one first.
    chain: Vec<String>,
    /// Files with services that others extend.
    extended_files: BTreeMap<String, Option<Rc<Node<'static>>>>,
}

impl Project {
    /// The project of the first file, with its `.env`.
    pub fn for_root_file(name: &str, files: &mut Files) -> Result<Self, ReadError> {
        let mut project = Self { chain: vec![name.to_owned()], ..Self::default() };
        project.load_env_file(".env", Mark::default(), files)?;
        Ok(project)
    }

    /// What the first file says, with all that it leads to. One that has the name which `docker compose up` looks for is
    /// read with what overrides it, as there.
    pub fn read_root_file<'t>(&mut self, name: &str, text: &'t str, files: &mut Files) -> Result<Node<'t>, ReadError> {
        let mut root = self.read(name, text, files)?;
        let is_usual = ["compose", "docker-compose"]
            .iter()
            .any(|stem| name.strip_prefix(stem).is_some_and(|ending| [".yaml", ".yml"].contains(&ending)));
        for over in OVERRIDES.iter().filter(|_| is_usual) {
            if let Some(text) = files.yaml(over, root.mark)? {
                merge(&mut root, &owned(self.read(over, &text, files)?));
                files.ignored.add(format!("{over} was found too: it overrides {name}"));
                break;
            }
        }
        Ok(root)
    }

    /// What a file says, with all that it extends and includes.
    pub fn read<'t>(&mut self, path: &str, text: &'t str, files: &mut Files) -> Result<Node<'t>, ReadError> {
        let mut whole: Option<Node<'t>> = None;
        for mut document in files.parse(path, text)? {
            self.prepare(&mut document)?;
            extends::resolve(&mut document, path, self, files)?;
            self.include(&mut document, files)?;
            match &mut whole {
                Some(whole) => merge(whole, &document),
                None => whole = Some(document),
            }
        }
        whole.ok_or_else(|| ReadError::unlocated("there is nothing here"))
    }

    /// Puts the services of a file of the first version where later ones have them, and variables in their places. Labels
    /// stay as they are written: nothing here depends on them, and what comes from a `.env` may be secret.
    fn prepare(&mut self, root: &mut Node) -> Result<(), ReadError> {
        if is_first_version(root) {
            let services = Node { mark: root.mark, value: std::mem::replace(&mut root.value, Value::Null) };
            let pair = Pair { key: Cow::Borrowed("services"), key_mark: root.mark, node: services };
            root.value = Value::Map(vec![pair]);
        }
        if let Some(name) = field(root, "name").and_then(|name| text(name).ok()).filter(|name| !name.contains('$')) {
            self.variables.set("COMPOSE_PROJECT_NAME", name);
        }
        let written: Vec<_> =
            labels(root).into_iter().map(|labels| std::mem::replace(&mut labels.value, Value::Null)).collect();
        self.variables.substitute(root)?;
        labels(root).into_iter().zip(written).for_each(|(labels, written)| labels.value = written);
        Ok(())
    }

    /// The folder from which a file names others that it extends.
    pub fn folder_of<'p>(&'p self, path: &'p str) -> &'p str {
        if self.extended_files.contains_key(path) { folder(path) } else { &self.folder }
    }

    /// Another file, for a service of it that is extended; `None` where there is none.
    pub fn load_extended_file(
        &mut self,
        path: &str,
        mark: Mark,
        files: &mut Files,
    ) -> Result<Option<Rc<Node<'static>>>, ReadError> {
        if let Some(known) = self.extended_files.get(path) {
            return Ok(known.clone());
        }
        let found = match files.yaml(path, mark)? {
            Some(text) => {
                let Some(mut root) = files.parse(path, &text)?.into_iter().next() else { return Ok(None) };
                self.prepare(&mut root)?;
                Some(Rc::new(owned(root)))
            }
            None => None,
        };
        self.extended_files.insert(path.to_owned(), found.clone());
        Ok(found)
    }

    /// Adds the services of the files that `root` includes. What `root` says of them itself goes above.
    fn include(&mut self, root: &mut Node, files: &mut Files) -> Result<(), ReadError> {
        let Some(list) = field(root, "include") else { return Ok(()) };
        let listed = match &list.value {
            Value::List(items) => items.clone(),
            _ => vec![list.clone()],
        };
        for (place, entry) in listed.iter().enumerate() {
            let within = |error: ReadError| error.within_list(place).within("include");
            let entry = Entry::read(entry).map_err(within)?;
            if let Some(there) = self.read_included(&entry, files)? {
                add_services(root, there);
            }
            if root.get("services").and_then(|node| entries(node).ok()).is_some_and(|all| all.len() > SERVICES) {
                return Err(ReadError::at(entry.mark, format!("more than {SERVICES} services in all")));
            }
        }
        Ok(())
    }

    /// The files of one entry of `include` as one, as far as they are there.
    fn read_included(&mut self, entry: &Entry, files: &mut Files) -> Result<Option<Node<'static>>, ReadError> {
        let paths: Vec<_> = entry.paths.iter().map(|path| join(&self.folder, path)).collect();
        let Some(first) = paths.first() else { return Ok(None) };
        let mut project = Self {
            folder: entry.folder.as_ref().map_or(folder(first).to_owned(), |path| join(&self.folder, path)),
            variables: self.variables.clone(),
            chain: self.chain.clone(),
            extended_files: BTreeMap::new(),
        };
        if let Some(place) = project.chain.iter().position(|file| file == first) {
            let names: Vec<_> = project.chain[place..].iter().chain([first]).map(|name| short(name)).collect();
            return Err(ReadError::at(entry.mark, format!("files include each other: {}", names.join(" → "))));
        }
        project.chain.push(first.clone());
        if project.chain.len() > DEPTH_MAX {
            return Err(ReadError::at(entry.mark, format!("more than {DEPTH_MAX} files include one another")));
        }
        if entry.variables.is_empty() {
            drop(project.load_env_file(&join(&project.folder, ".env"), entry.mark, files)?)
        } else {
            // Of two files the last counts, and what has a value keeps it.
            for path in entry.variables.iter().rev().filter(|path| *path != "/dev/null") {
                let path = join(&self.folder, path);
                if !project.load_env_file(&path, entry.mark, files)? {
                    files.ignored.add(format!("the env file {} is missing", short(&path)));
                }
            }
        }
        let mut whole: Option<Node> = None;
        for path in &paths {
            let Some(text) = files.yaml(path, entry.mark)? else {
                files.has_missing_file = true;
                files.ignored.add(format!("{} is included but missing: its services are left out", short(path)));
                continue;
            };
            let there = owned(project.read(path, &text, files)?);
            match &mut whole {
                Some(whole) => merge(whole, &there),
                None => whole = Some(there),
            }
        }
        self.variables.merge_lookups(project.variables);
        Ok(whole)
    }

    /// Sets variables from a file, if it is there.
    fn load_env_file(&mut self, path: &str, mark: Mark, files: &mut Files) -> Result<bool, ReadError> {
        let text = files.text(path, mark)?;
        if let Some(text) = &text {
            self.variables.load_dotenv(path, text, &mut files.ignored);
        }
        Ok(text.is_some())
    }
}

/// One entry of `include`.
struct Entry {
    mark: Mark,
    /// A file, and those that go above it.
    paths: Vec<String>,
    folder: Option<String>,
    /// Files with variables.
    variables: Vec<String>,
}

impl Entry {
    fn read(node: &Node) -> Result<Self, ReadError> {
        let several = |node: &Node| match node.value {
            Value::List(_) => read_each(node, text),
            _ => text(node).map(|path| vec![path]),
        };
        let part = |key: &str| match field(node, key) {
            Some(part) => several(part).map_err(|error| error.within(key)),
            None => Ok(Vec::new()),
        };
        let mark = node.mark;
        match node.value {
            Value::Map(_) => {
                let paths = part("path")?;
                if paths.is_empty() {
                    return Err(ReadError::at(mark, "\"path\" is missing"));
                }
                Ok(Self { mark, paths, folder: part("project_directory")?.pop(), variables: part("env_file")? })
            }
            _ => Ok(Self { mark, paths: vec![text(node)?], folder: None, variables: Vec::new() }),
        }
    }
}

/// Adds services to those of `root`, below what it says of them.
fn add_services<'a>(root: &mut Node<'a>, there: Node<'static>) {
    let Value::Map(more) = there.value else { return };
    let Some(more) = more.into_iter().find(|pair| pair.key == "services") else { return };
    let Value::Map(pairs) = &mut root.value else { return };
    let Some(own) = pairs.iter_mut().find(|pair| pair.key == "services") else {
        pairs.push(more);
        return;
    };
    match (&mut own.node.value, more.node.value) {
        (Value::Map(own), Value::Map(more)) => {
            for mut pair in more {
                match own.iter_mut().find(|known| known.key == pair.key) {
                    Some(known) => {
                        merge(&mut pair.node, &known.node);
                        known.node = pair.node;
                    }
                    None => own.push(pair),
                }
            }
        }
        (own @ Value::Null, more) => *own = more,
        _ => {}
    }
}

/// The labels of every service, and those in its `deploy`.
fn labels<'n, 'a>(root: &'n mut Node<'a>) -> Vec<&'n mut Node<'a>> {
    let pairs = |node: &'n mut Node<'a>| match &mut node.value {
        Value::Map(pairs) => pairs.iter_mut(),
        _ => [].iter_mut(),
    };
    let services = pairs(root).filter(|pair| pair.key == "services").flat_map(|pair| pairs(&mut pair.node));
    let parts = services.flat_map(|service| pairs(&mut service.node));
    let inner = parts.flat_map(|part| match part.key.as_ref() {
        "deploy" => pairs(&mut part.node).filter(|part| part.key == "labels").map(|part| &mut part.node).collect(),
        "labels" => vec![&mut part.node],
        _ => Vec::new(),
    });
    inner.collect()
}

/// Whether a file has its services at the top, as the first version of the format had them.
pub(super) fn is_first_version(root: &Node) -> bool {
    let Ok(pairs) = entries(root) else { return false };
    let is_service = |pair: &Pair| ["image", "build", "extends"].iter().any(|key| pair.node.get(key).is_some());
    let known = ["services", "include", "version"];
    !pairs.iter().any(|pair| known.contains(&pair.key.as_ref())) && pairs.iter().any(is_service)
}
