//! Answers questions about a Kubernetes cluster.

use std::cell::RefCell;
use switchyard::cluster::{self, DUMP_LIMIT, File, Refusal, Snapshot};
use switchyard_browser::read;
use switchyard_picture::worker::cluster::{Answer, Question};

thread_local! {
    static LAST_SNAPSHOT: RefCell<Option<(Vec<File>, Snapshot)>> = const { RefCell::new(None) };
}

/// Returns the answer to `question` as JSON.
///
/// # Errors
/// Returns an error if the question needs a cluster and none has been read yet.
pub async fn reply(question: Question, attached: Vec<web_sys::File>) -> Result<String, String> {
    let answer = match question {
        Question::ReadExample => {
            read(vec![File { name: "shop.yaml".to_owned(), bytes: cluster::EXAMPLE.into() }])
        }
        Question::ReadLink(link) => cluster::from_link(&link).and_then(|file| read(vec![file])),
        Question::ReadFiles => contents(attached).await.and_then(read),
        question => LAST_SNAPSHOT.with_borrow(|cached| {
            let (files, snapshot) = cached.as_ref().ok_or("no cluster was read")?;
            Ok::<_, String>(answer(files, snapshot, &question))
        })?,
    };
    serde_json::to_string(&answer.unwrap_or_else(Answer::Refused))
        .map_err(|error| error.to_string())
}

/// Reads the attached files. Stops once their total size exceeds `DUMP_LIMIT`, which the core then
/// reports as an error.
/*>>read_attachments*/ async fn contents(attached: Vec<web_sys::File>) -> Result<Vec<File>, Refusal> {
    let mut files = Vec::new();
    let mut size = 0;
    for file in attached {
        let name = file.name();
        let bytes = read::bytes(file)
            .await
            .map_err(|problem| Refusal::File { name: name.clone(), problem })?;
        size += bytes.len();
        files.push(File { name, bytes });
        if size > DUMP_LIMIT {
            break;
        }
    }
    Ok(files)
}

fn read(files: Vec<File>) -> Result<Answer, Refusal> {
    let snapshot = Snapshot::read(&files)?;
    let overview = snapshot.overview();
    LAST_SNAPSHOT.set(Some((files, snapshot)));
    Ok(Answer::Read(overview))
}

fn answer(files: &[File], snapshot: &Snapshot, question: &Question) -> Result<Answer, Refusal> {
    Ok(match question {
        Question::ReadExample | Question::ReadLink(_) | Question::ReadFiles => {
            Answer::Read(snapshot.overview())
        }
        Question::Why(pod) => Answer::Why(Box::new(snapshot.why(pod)?)),
        Question::WhatIf(change) => Answer::WhatIf(snapshot.what_if(change)?),
        Question::FitsLike(workload) => Answer::Fits(snapshot.fits_like(workload)?),
        Question::Fits(text) => Answer::Fits(
            snapshot.fits(&File { name: "pod.yaml".into(), bytes: text.as_bytes().into() })?,
        ),
        Question::Repack => Answer::Repack(snapshot.repack()),
        Question::Link(names) => Answer::Link(cluster::to_link(&cluster::shared(files, *names)?)),
        Question::List(names) => Answer::List(cluster::shared(files, *names)?),
    })
}
