use std::collections::BTreeSet;

use contract::stay_awake::{GetStayAwake, SetStayAwake, StayAwake};
use yew::prelude::*;

use crate::backend::use_query;
use crate::components::Select;
use crate::frame::context::{use_frame, use_program};

/// Never, an hour, a meeting, an evening, a night and a weekend.
const HOURS: [u16; 6] = [0, 1, StayAwake::HOURS_DEFAULT, 8, 24, 72];

/// How long before a post this computer stays awake.
#[component]
pub fn StayAwakeSetting() -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.stay_awake;
    let status = use_query(GetStayAwake {}).data;
    let disabled = use_program().sample || status.is_none();
    let chosen = status.map_or(StayAwake::HOURS_DEFAULT, |status| status.hours);
    let option = |hours: u16| {
        let text = if hours == 0 { t.never().to_owned() } else { t.before(&texts.time.span(i64::from(hours) * 3_600)) };
        (AttrValue::from(hours.to_string()), AttrValue::from(text))
    };
    let offered: BTreeSet<_> = HOURS.into_iter().chain([chosen]).collect();
    let options: Vec<_> = offered.into_iter().map(option).collect();
    let onchange = Callback::from(move |key: AttrValue| {
        if let Ok(hours) = key.parse() {
            toaster.run_quietly(SetStayAwake { hours });
        }
    });
    html! {
        <div class="setting across">
            <div class="grow">
                <label for="stay-awake" class="label">{ t.title() }</label>
                <p class="hint">{ t.hint() }</p>
            </div>
            <Select id="stay-awake" {options} value={chosen.to_string()} {onchange} {disabled} />
        </div>
    }
}
