//! Solvers for exercises that run a script of commands against the ZooKeeper or etcd model.

use super::json_input::{HistoryInput as _, JsonInput};
use crate::Value;
use crate::history::NameInterner;
use crate::store::etcd::{self, Compare, Etcd, Request, Target};
use crate::store::zookeeper::{Answer, Command, Mode, Refusal, ZooKeeper};
use serde_json::{Value as Json, json};
use std::cmp::Ordering::{Equal, Greater, Less};
use std::collections::BTreeMap;
use switchyard_json::Problem;

/// Maximum number of steps in a ZooKeeper script. Each step can list the nodes of all earlier
/// steps, so the output can grow quadratically.
const STEPS_MAX: usize = 1_000;

pub(super) fn zookeeper(case: &JsonInput) -> Result<Json, Problem> {
    let mut tree = ZooKeeper::default();
    let mut sessions = NameInterner::default();
    let mut results = Vec::new();
    let mut events = Vec::new();

    for step in case.field_or_null("steps")?.items_at_most(STEPS_MAX)? {
        let [session, verb, path, options] = step.tuple()?;
        let session = sessions.intern(&session.required_value("a session")?);
        if verb.as_text()? == "close" {
            tree.close(session, &mut events);
            results.push(json!("ok"));
            continue;
        }

        let command = command(&verb, &options)?;
        results.push(match tree.apply((session, path.as_short_text()?), command, &mut events) {
            Ok(Answer::Created(path)) => json!(path),
            Ok(Answer::Deleted) => json!("ok"),
            Ok(Answer::Set(version) | Answer::Data(_, version)) => json!(version),
            Ok(Answer::Exists(exists)) => json!(exists),
            Ok(Answer::Children(names)) => json!(names),
            Err(Refusal::BadArguments) => {
                return Err(path.mismatch("a path below the root, such as /a/b"));
            }
            Err(refusal) => json!(format!("{refusal:?}")),
        });
    }

    let events = events.iter().map(|event| {
        json!([sessions.names[event.session], format!("{:?}", event.change), event.path])
    });
    Ok(json!({"results": results, "events": events.collect::<Vec<_>>()}))
}

fn command(verb: &JsonInput, options: &JsonInput) -> Result<Command, Problem> {
    // ZooKeeper spells "any version" as -1.
    let version = || {
        Ok(options
            .optional()
            .map(JsonInput::as_whole_number)
            .transpose()?
            .filter(|version| *version != -1))
    };
    Ok(match verb.as_text()? {
        "create" => {
            let mut mode = Mode::default();
            for flag in options.optional().map_or(Ok(Vec::new()), JsonInput::items)? {
                match flag.as_text()? {
                    "ephemeral" => mode.ephemeral = true,
                    "sequential" => mode.sequential = true,
                    _ => return Err(flag.mismatch("ephemeral or sequential")),
                }
            }
            Command::Create(Value::Nil, mode)
        }
        "delete" => Command::Delete(version()?),
        "set" => Command::Set(Value::Nil, version()?),
        "exists" => Command::Exists,
        "get" => Command::Get,
        "children" => Command::Children,
        _ => return Err(verb.mismatch("create, delete, set, exists, get, children or close")),
    })
}

/// Runs an etcd script. A step that etcd rejects, such as a put with an expired lease, leaves the
/// revision unchanged.
pub(super) fn etcd(case: &JsonInput) -> Result<Json, Problem> {
    let mut store = Etcd::default();
    let mut results = Vec::new();
    for step in case.field_or_null("steps")?.items()? {
        let [verb, argument, then, otherwise] = step.tuple()?;
        let requests =
            |list: &JsonInput| list.items()?.iter().map(request).collect::<Result<_, _>>();
        let command = match verb.as_text()? {
            "grant" => etcd::Command::Grant(argument.as_whole_number()?),
            "expire" | "revoke" => etcd::Command::Revoke(argument.as_whole_number()?),
            "txn" => {
                let compares = argument.items()?.iter().map(compare).collect::<Result<_, _>>()?;
                let otherwise = otherwise.optional().map_or(Ok(Vec::new()), requests)?;
                etcd::Command::Transaction(compares, requests(&then)?, otherwise)
            }
            "put" | "delete" | "get" => etcd::Command::Single(request(&step)?),
            _ => return Err(verb.mismatch("put, delete, grant, expire or txn")),
        };

        let succeeded = store.apply(command).is_ok_and(|answer| answer.succeeded);
        results.push(if verb.value() == "txn" {
            json!([succeeded, store.revision()])
        } else {
            json!(store.revision())
        });
    }

    let entry = |entry: &etcd::Entry| {
        let etcd::Entry { value, create_revision, mod_revision, version, .. } = entry;
        json!({"value": value, "createRevision": create_revision, "modRevision": mod_revision, "version": version})
    };
    let keys: BTreeMap<_, _> =
        store.keys().iter().map(|(key, stored)| (key, entry(stored))).collect();
    Ok(json!({"results": results, "keys": keys}))
}

fn request(step: &JsonInput) -> Result<Request, Problem> {
    let [verb, key, value, lease] = step.tuple()?;
    let key = key.as_text()?.to_owned();
    Ok(match verb.as_text()? {
        "put" => {
            // etcd spells "no lease" as 0.
            let lease = lease
                .optional()
                .map(JsonInput::as_whole_number)
                .transpose()?
                .filter(|lease| *lease != 0);
            Request::Put(key, value.required_value("a value")?, lease)
        }
        "delete" => Request::Delete(key),
        "get" => Request::Get(key),
        _ => return Err(verb.mismatch("put, delete or get")),
    })
}

fn compare(input: &JsonInput) -> Result<Compare, Problem> {
    let [key, field, relation, value] = input.tuple()?;
    let target = match field.as_text()? {
        "value" => Target::Value(value.required_value("a value")?),
        "createRevision" => Target::CreateRevision(value.as_whole_number()?),
        "modRevision" => Target::ModRevision(value.as_whole_number()?),
        "version" => Target::Version(value.as_whole_number()?),
        "lease" => Target::Lease(value.as_whole_number()?),
        _ => {
            return Err(field.mismatch("value, createRevision, modRevision, version or lease"));
        }
    };
    let accepts: &[_] = match relation.as_text()? {
        "=" => &[Equal],
        ">" => &[Greater],
        "<" => &[Less],
        "!=" => &[Less, Greater],
        _ => return Err(relation.mismatch("=, >, < or !=")),
    };
    Ok(Compare { key: key.as_text()?.to_owned(), target, accepts })
}
