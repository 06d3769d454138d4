//! Six made-up tasks that show whether a model is good enough: the short form of `cargo xtask eval`.

use domain::assist::Task;
use domain::language::LanguageCode;

use crate::Brief;

#[derive(Debug)]
pub struct Exercise {
    pub task: Task,
    text: &'static str,
    instruction: &'static str,
    /// A sensible answer has one spelling from each entry. This catches nonsense that passes the checks.
    keywords: &'static [&'static str],
}

pub static EXERCISES: [Exercise; 6] = [
    Exercise {
        task: Task::Shorten,
        text: "We are very happy to let all of you know that our bakery will open its doors again on Monday morning, with fresh bread for everyone.",
        instruction: "",
        keywords: &["mon", "open|back"],
    },
    Exercise {
        task: Task::Draft,
        text: "",
        instruction: "Invite people to our cheese tasting on Friday. Tickets cost €12.",
        keywords: &["cheese", "fri", "12"],
    },
    Exercise {
        task: Task::Tone,
        text: "The pool is closed on Thursday for cleaning.",
        instruction: "friendly",
        keywords: &["pool", "thu", "clos|shut|break|day off"],
    },
    Exercise {
        task: Task::Summarise,
        text: "Posts: 14. Likes: 520. New followers: 37.",
        instruction: "",
        keywords: &["520", "37"],
    },
    Exercise { task: Task::Hashtags, text: "Our tomato seedlings are ready.", instruction: "", keywords: &[] },
    Exercise {
        task: Task::Translate,
        text: "Our neighbours picked the pears on Wednesday. Please bring an empty basket.",
        instruction: "",
        keywords: &["nachbar", "birnen", "pflück|ernte", "mittwoch", "leer", "korb"],
    },
];

impl Exercise {
    pub fn brief(&self, detect_language: fn(&str) -> Option<LanguageCode>) -> Brief {
        let language = if self.task == Task::Translate { "de" } else { "en" }.parse().ok();
        Brief {
            instruction: self.instruction.to_owned(),
            language,
            ..Brief::new(self.task, self.text, detect_language)
        }
    }

    pub fn is_answered_by(&self, answer: &str) -> bool {
        let answer = answer.to_lowercase();
        self.keywords.iter().all(|spellings| spellings.split('|').any(|word| answer.contains(word)))
    }
}
