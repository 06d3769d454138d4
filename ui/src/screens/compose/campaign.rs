//! The campaign in Compose: choosing one, its brief and its UTM tag.

use std::collections::BTreeSet;
use std::rc::Rc;

use contract::campaigns::ListCampaigns;
use contract::personas::PersonaView;
use domain::document::campaign::link_tags;
use domain::post::Draft;
use jiff::Timestamp;
use yew::prelude::*;

use super::desk::Sheet;
use super::edit::{Edit, edit};
use crate::backend::use_query;
use crate::components::{Button, Select, use_steady};
use crate::frame::context::use_clock;

/// `on_edit` for labels and the persona: a post that joins or leaves a campaign by them gets or loses its tag.
#[hook]
pub fn use_tagging(sheet: Rc<Sheet>, personas: Rc<Vec<PersonaView>>, on_edit: Callback<Edit>) -> Callback<Edit> {
    let campaigns = use_query(ListCampaigns {}).data.unwrap_or_default();
    use_steady(Callback::from(move |mut wanted: Edit| {
        let before = sheet.pipeline().draft().clone();
        let mut after = before.clone();
        edit(&mut after, wanted.clone());
        let persona = personas.iter().find(|view| Some(view.persona.id) == after.persona);
        let usual = persona.and_then(|view| view.persona.text.link_tags.as_ref());
        let tags = link_tags(&campaigns, &before, &after, usual);
        if let Edit::Persona { now, .. } = &mut wanted {
            now.link_tags = tags;
        } else if let Edit::LinkTags(switched_on @ Some(_)) = &mut wanted {
            *switched_on = link_tags(&campaigns, &Draft::default(), &after, usual);
        } else if tags != after.link_tags {
            on_edit.emit(Edit::LinkTags(tags));
        }
        on_edit.emit(wanted);
    }))
}

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Only its persona, labels and link tags, so that typing doesn't render this again.
    pub draft: Rc<Draft>,
    /// Labels that the writer can't remove.
    pub kept: BTreeSet<String>,
    pub at: Option<Timestamp>,
    pub locked: bool,
    /// From [`use_tagging`].
    pub on_edit: Callback<Edit>,
}

#[component]
pub fn CampaignBox(props: &Props) -> Html {
    let clock = use_clock();
    let (t, draft) = (&clock.texts.campaigns, &props.draft);
    let all = use_query(ListCampaigns {}).data.unwrap_or_default();
    let chosen = all.iter().map(|campaign| &campaign.text).find(|campaign| campaign.includes(draft));
    let mut options: Vec<(AttrValue, AttrValue)> = vec![("".into(), t.none().into())];
    for campaign in all.iter().rev().map(|campaign| &campaign.text) {
        if campaign.includes(draft) || (!props.locked && campaign.is_for(draft.persona) && campaign.to >= clock.today())
        {
            options.push((campaign.label.clone().into(), campaign.name.clone().into()));
        }
    }
    if options.len() == 1 {
        return Html::default();
    }
    let value = chosen.map(|campaign| campaign.label.clone()).unwrap_or_default();
    let disabled = props.locked || props.kept.contains(&value);
    let onchange = {
        let (on_edit, old, labels) = (props.on_edit.clone(), value.clone(), draft.labels.clone());
        Callback::from(move |new: AttrValue| {
            if !old.is_empty() {
                on_edit.emit(Edit::Label(old.clone()));
            }
            if !new.is_empty() && !labels.contains(new.as_str()) {
                on_edit.emit(Edit::Label(new.to_string()));
            }
        })
    };
    let details = chosen.map(|campaign| {
        let is_outside = props.at.map(|at| clock.local(at).date()).is_some_and(|day| !campaign.overlaps(day, day));
        let tagged = Some(campaign.tagged(draft.link_tags.as_ref()));
        let (has_tag, is_tagged) = (!campaign.utm_campaign.is_empty(), tagged == draft.link_tags);
        html! {
            <>
                <p class="sm muted">{ clock.texts.time.days(campaign.from, campaign.to) }</p>
                if !campaign.brief.is_empty() { <p class="sm campaign-brief" dir="auto">{ &campaign.brief }</p> }
                if is_outside { <p class="hint" role="status">{ t.outside() }</p> }
                if has_tag && is_tagged { <p class="hint campaign-brief">{ t.tagged(&campaign.utm_campaign) }</p> }
                if has_tag && !is_tagged && !props.locked {
                    <Button id="add-campaign-tag" onclick={props.on_edit.reform(move |_: MouseEvent| Edit::LinkTags(tagged.clone()))}>{ t.add_tag() }</Button>
                }
            </>
        }
    });
    html! {
        <section class="box campaign-box">
            <div class="box-head"><h2>{ t.campaign() }</h2></div>
            <Select id="post-campaign" {options} {value} {onchange} {disabled} label={t.campaign()} />
            { for details }
        </section>
    }
}
