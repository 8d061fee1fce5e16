//! Answers questions about a Kubernetes cluster.

use std::cell::RefCell;
use switchyard_api::cluster::{self, ClusterError, DUMP_LIMIT, File, Snapshot};
use switchyard_browser::read;
use switchyard_view::worker::cluster::{ClusterAnswer, ClusterQuestion, QueryFailure};

thread_local! {
    static LAST_SNAPSHOT: RefCell<Option<(Vec<File>, Snapshot)>> = const { RefCell::new(None) };
}

/// Returns the answer to `question` as JSON.
///
/// # Errors
/// Returns an error if the question needs a cluster and none has been read yet.
pub fn reply(
    question: ClusterQuestion,
    attached: Result<Vec<File>, QueryFailure>,
) -> Result<String, String> {
    let answer = match question {
        ClusterQuestion::ReadExample => {
            read(vec![File { name: "shop.yaml".to_owned(), bytes: cluster::EXAMPLE.into() }])
        }
        ClusterQuestion::ReadLink(link) => {
            cluster::from_link(&link).map_err(query_failure).and_then(|file| read(vec![file]))
        }
        ClusterQuestion::ReadFiles => attached.and_then(read),
        question => LAST_SNAPSHOT.with_borrow(|cached| {
            let (files, snapshot) = cached.as_ref().ok_or("no cluster was read")?;
            Ok::<_, String>(answer(files, snapshot, &question).map_err(query_failure))
        })?,
    };
    serde_json::to_string(&answer.unwrap_or_else(ClusterAnswer::Refused))
        .map_err(|error| error.to_string())
}

/// Reads the attached files. Stops once their total size exceeds `DUMP_LIMIT`, which
/// [`Snapshot::read`] then reports as an error.
///
/// # Errors
/// Returns an error if a file is too large or cannot be read.
pub async fn read_attachments(attached: Vec<web_sys::File>) -> Result<Vec<File>, QueryFailure> {
    let mut files = Vec::new();
    let mut size = 0;
    for file in attached {
        let name = file.name();
        let bytes = read::bytes(file)
            .await
            .map_err(|problem| QueryFailure::File(format!("{name}: {problem}")))?;
        size += bytes.len();
        files.push(File { name, bytes });
        if size > DUMP_LIMIT {
            break;
        }
    }
    Ok(files)
}

fn read(files: Vec<File>) -> Result<ClusterAnswer, QueryFailure> {
    let snapshot = Snapshot::read(&files).map_err(query_failure)?;
    let overview = snapshot.overview();
    LAST_SNAPSHOT.set(Some((files, snapshot)));
    Ok(ClusterAnswer::Read(overview))
}

fn answer(
    files: &[File],
    snapshot: &Snapshot,
    question: &ClusterQuestion,
) -> Result<ClusterAnswer, ClusterError> {
    Ok(match question {
        ClusterQuestion::ReadExample
        | ClusterQuestion::ReadLink(_)
        | ClusterQuestion::ReadFiles => ClusterAnswer::Read(snapshot.overview()),
        ClusterQuestion::Why(pod) => ClusterAnswer::Why(Box::new(snapshot.explain_pod(pod)?)),
        ClusterQuestion::WhatIf(change) => ClusterAnswer::WhatIf(snapshot.what_if(change)?),
        ClusterQuestion::FitsLike(workload) => {
            ClusterAnswer::Fits(snapshot.capacity_for_existing(workload)?)
        }
        ClusterQuestion::Fits(text) => {
            ClusterAnswer::Fits(snapshot.capacity_for_manifest(&File {
                name: "pod.yaml".into(),
                bytes: text.as_bytes().into(),
            })?)
        }
        ClusterQuestion::Repack => ClusterAnswer::Repack(snapshot.repack()),
        ClusterQuestion::Link(name_handling) => ClusterAnswer::Link(cluster::to_link(
            &cluster::export_for_sharing(files, *name_handling)?,
        )),
        ClusterQuestion::List(name_handling) => {
            ClusterAnswer::List(cluster::export_for_sharing(files, *name_handling)?)
        }
    })
}

/// Converts `error` for the page, which translates an error in the question itself.
fn query_failure(error: ClusterError) -> QueryFailure {
    match error {
        ClusterError::Question(sentence) => QueryFailure::Question(sentence),
        file_error => QueryFailure::File(file_error.to_string()),
    }
}
