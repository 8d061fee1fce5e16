//! The worker protocol for a Kubernetes cluster: queries, answers, and their handler.
//!
//! Unlike other jobs these leave something in the worker: the cluster that was read. The page asks one question at a time.

use crate::browser::read;
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use switchyard::cluster::{
    self, Change, DUMP_LIMIT, File, Fits, Names, Overview, Refusal, Repack, Snapshot, WhatIf, Why,
};

/// What is asked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Question {
    /// Read the example.
    ReadExample,
    /// Read the cluster of this link.
    ReadLink(String),
    /// Read the files that come with the question.
    ReadFiles,
    /// Why this pod is pending.
    Why(String),
    /// What follows from this.
    WhatIf(Change),
    /// How many more of this workload fit.
    FitsLike(String),
    /// How many fit of the pod in this manifest.
    Fits(String),
    /// Which nodes can be emptied.
    Repack,
    /// The fragment of a link to the cluster.
    Link(Names),
    /// The same as the text of a file.
    List(Names),
}

/// What is answered.
#[derive(Debug, Serialize, Deserialize)]
pub enum Answer {
    /// The cluster was read.
    Read(Overview),
    /// Why a pod is pending.
    Why(Box<Why>),
    /// What follows from a change.
    WhatIf(WhatIf),
    /// How many more fit.
    Fits(Fits),
    /// Which nodes can be emptied.
    Repack(Repack),
    /// The fragment; `None` for a cluster that is too large for a link.
    Link(Option<String>),
    /// The text of a file.
    List(String),
    /// Why there is no answer.
    Refused(Refusal),
}

thread_local! {
    static READ: RefCell<Option<(Vec<File>, Snapshot)>> = const { RefCell::new(None) };
}

/// The worker's answer to a question, both in JSON.
///
/// # Errors
/// When the text is no question, or comes before a cluster was read.
pub async fn reply(question: &str, attached: Vec<web_sys::File>) -> Result<String, String> {
    let question = serde_json::from_str(question).map_err(|error| error.to_string())?;
    let answer = match question {
        Question::ReadExample => read(vec![File { name: "shop.yaml".to_owned(), bytes: cluster::EXAMPLE.into() }]),
        Question::ReadLink(link) => cluster::from_link(&link).and_then(|file| read(vec![file])),
        Question::ReadFiles => contents(attached).await.and_then(read),
        question => READ.with_borrow(|read| {
            let (files, snapshot) = read.as_ref().ok_or("no cluster was read")?;
            Ok::<_, String>(answer(files, snapshot, &question))
        })?,
    };
    serde_json::to_string(&answer.unwrap_or_else(Answer::Refused)).map_err(|error| error.to_string())
}

/// Stops once there are more bytes than the core takes, which then says so.
async fn contents(attached: Vec<web_sys::File>) -> Result<Vec<File>, Refusal> {
    let (mut all, mut size) = (Vec::new(), 0);
    for file in attached {
        let name = file.name();
        let bytes = read::bytes(file).await.map_err(|problem| Refusal::File { name: name.clone(), problem })?;
        size += bytes.len();
        all.push(File { name, bytes });
        if size > DUMP_LIMIT {
            break;
        }
    }
    Ok(all)
}

fn read(files: Vec<File>) -> Result<Answer, Refusal> {
    let snapshot = Snapshot::read(&files)?;
    let overview = snapshot.overview();
    READ.set(Some((files, snapshot)));
    Ok(Answer::Read(overview))
}

fn answer(files: &[File], snapshot: &Snapshot, question: &Question) -> Result<Answer, Refusal> {
    Ok(match question {
        Question::ReadExample | Question::ReadLink(_) | Question::ReadFiles => Answer::Read(snapshot.overview()),
        Question::Why(pod) => Answer::Why(Box::new(snapshot.why(pod)?)),
        Question::WhatIf(change) => Answer::WhatIf(snapshot.what_if(change)?),
        Question::FitsLike(workload) => Answer::Fits(snapshot.fits_like(workload)?),
        Question::Fits(text) => {
            Answer::Fits(snapshot.fits(&File { name: "pod.yaml".into(), bytes: text.as_bytes().into() })?)
        }
        Question::Repack => Answer::Repack(snapshot.repack()),
        Question::Link(names) => Answer::Link(cluster::to_link(&cluster::shared(files, *names)?)),
        Question::List(names) => Answer::List(cluster::shared(files, *names)?),
    })
}
