//! The `settings` attribute of `<switchyard-editor>`. `static/editor/types.d.ts` has its type.

use super::{Subject, vocabulary};
use crate::page_url;
use serde_json::{Map, Value, json};
use switchyard_view::text::{Lang, Text};

/// The phrases that CodeMirror and `static/editor` look up, with their texts.
const PHRASES: [(&str, Text); 25] = [
    ("Find", Text::CodeFind),
    ("Replace", Text::CodeReplacement),
    ("next", Text::CodeNext),
    ("previous", Text::CodePrevious),
    ("match case", Text::CodeMatchCase),
    ("regexp", Text::CodeRegexp),
    ("by word", Text::CodeWholeWords),
    ("replace", Text::CodeReplace),
    ("replace all", Text::CodeReplaceAll),
    ("close", Text::Close),
    ("current match", Text::CodeCurrentMatch),
    ("on line", Text::CodeOnLine),
    ("replaced $ matches", Text::CodeReplacedMatches),
    ("replaced match on line $", Text::CodeReplacedMatch),
    ("Go to line", Text::CodeGoToLine),
    ("go", Text::CodeGo),
    ("Completions", Text::CodeCompletions),
    ("Control character", Text::CodeControlCharacter),
    ("Selection deleted", Text::CodeSelectionDeleted),
    ("unclosed", Text::CodeUnclosed),
    ("unexpected", Text::CodeUnexpected),
    ("missing", Text::CodeMissing),
    ("redeclared", Text::CodeRedeclared),
    ("full-width", Text::CodeFullWidth),
    ("assigned", Text::CodeAssigned),
];

/// Returns the settings of an editor as JSON.
pub fn to_json(subject: Subject, lang: Lang, is_read_only: bool) -> String {
    let mut phrases = Map::new();
    for (phrase, text) in PHRASES {
        phrases.insert(phrase.to_owned(), lang.translate(text).into());
    }

    let mut settings = json!({
        "label": lang.translate(label(subject)),
        "isReadOnly": is_read_only,
        "phrases": phrases,
    });
    let (syntax, words) = match subject {
        Subject::RaftNode => ("javascript", vocabulary::of_raft_node(lang)),
        Subject::Script(role) => ("rhai", vocabulary::of_script(role, lang)),
        Subject::Scenario => {
            let (root, folder) = (page_url::site_root_url(), lang.code());
            settings["fieldsUrl"] = format!("{root}manual/{folder}/completions.json").into();
            ("yaml", Vec::new())
        }
    };
    settings["syntax"] = Value::from(syntax);
    settings["words"] = json!(words);
    settings.to_string()
}

/// Returns the accessible name of an editor.
pub fn label(subject: Subject) -> Text {
    match subject {
        Subject::RaftNode => Text::OwnRaftSource,
        Subject::Script(_) => Text::ScriptSource,
        Subject::Scenario => Text::EditorTitle,
    }
}
