//! The fields in Compose that only one network has.

use std::collections::{BTreeMap, BTreeSet};

use domain::account::Account;
use domain::id::MediaId;
use domain::media::Media;
use domain::network::Network;
use domain::network::options::{Needs, OptionSpec, OptionValue, OptionViolation, Options, violations_with_files};
use domain::post::Draft;
use yew::prelude::*;

use super::field::field;
use super::plugin_fields::PluginOptions;
use crate::components::{Button, Icon, Look};
use crate::i18n::{Texts, use_texts};

pub fn option_id(network: Network, key: &str) -> String {
    format!("option-{}-{key}", network.key())
}

/// Every option that keeps `draft` from being scheduled, with the first account that it affects.
pub fn option_violations<'a>(
    draft: &Draft,
    accounts: &'a [Account],
    media: &BTreeMap<MediaId, Media>,
) -> Vec<(&'a Account, OptionViolation)> {
    let mut found: Vec<(&Account, OptionViolation)> = Vec::new();
    for account in accounts {
        for violation in draft
            .content_for(account.id)
            .iter()
            .flat_map(|content| violations_with_files(account, content, |id| media.get(&id)))
        {
            if found.iter().all(|(_, known)| *known != violation) {
                found.push((account, violation));
            }
        }
    }
    found
}

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The networks that get the text being edited.
    pub networks: Vec<Network>,
    /// Their accounts.
    pub accounts: std::rc::Rc<Vec<Account>>,
    pub options: Options,
    pub violations: Vec<OptionViolation>,
    pub locked: bool,
    /// The files of the first post.
    pub files: Vec<Media>,
    pub on_set: Callback<(Network, String, Option<OptionValue>)>,
    /// A file that an option is about to refer to.
    pub on_media: Callback<Media>,
}

impl Props {
    /// The post's only file, if that is a video.
    pub(super) fn video(&self) -> Option<&Media> {
        self.files.first().filter(|file| file.kind.is_video() && self.files.len() == 1)
    }

    /// Whether any of the network's accounts can publish the option.
    pub(super) fn carries(&self, network: Network, key: &str) -> bool {
        network.option(key).is_some()
            && self.accounts.iter().any(|account| account.network == network && account.carries_option(key))
    }

    /// Names the options that aren't offered because of the account's service.
    fn unavailable(&self, network: Network, texts: &Texts) -> Option<String> {
        let service = self.accounts.iter().find(|account| account.network == network)?.service()?;
        let specs =
            network.options().iter().filter(|spec| spec.only_with.is_empty() && !self.carries(network, spec.key));
        let labels: Vec<_> = specs.map(|spec| network_texts::rules(texts.language).label(spec.label)).collect();
        (!labels.is_empty()).then(|| texts.fields.unavailable(network.name(), service.name(), &labels.join(", ")))
    }

    /// Whether it makes sense to set the option in this post.
    fn offers(&self, network: Network, spec: &OptionSpec) -> bool {
        let has_files = match spec.needs {
            Needs::Nothing | Needs::NoMedia => true,
            Needs::Video => self.video().is_some(),
            Needs::Images => self.files.iter().any(|file| !file.kind.is_video()),
        };
        let excludes_it = |other: &OptionSpec| {
            other.excludes.contains(&spec.key) && self.options.effective(network, other.key).is_some()
        };
        has_files
            && self.carries(network, spec.key)
            && self.options.conflict(network, spec).is_none()
            && !network.options().iter().any(excludes_it)
    }
}

#[component]
pub fn NetworkOptions(props: &Props) -> Html {
    let texts = use_texts();
    let unfolded = use_state_eq(|| false);
    // a folded field stays while its text is replaced
    let used = use_mut_ref(BTreeSet::new);
    let networks: BTreeSet<Network> = props.networks.iter().copied().filter(|network| !network.is_plugin()).collect();
    let has_more = |network: &Network| {
        network.options().iter().any(|spec| spec.folded && spec.only_with.is_empty() && props.offers(*network, spec))
    };
    let unavailable: Vec<_> = networks.iter().filter_map(|network| props.unavailable(*network, texts)).collect();
    let has_more = !props.locked && (networks.iter().any(has_more) || !unavailable.is_empty());
    let sections = networks.into_iter().filter_map(|network| {
        let nothing_set = props.options.iter().all(|(of, _, _)| of != network);
        let is_set = |key: &&str| props.options.get(network, key).is_some();
        used.borrow_mut().extend(network.options().iter().map(|spec| spec.key).filter(is_set).map(|key| (network, key)));
        let is_shown = |spec: &&OptionSpec| {
            let is_wanted = !spec.folded || (!props.locked && (*unfolded || used.borrow().contains(&(network, spec.key))));
            match spec.only_with {
                [] => is_set(&spec.key) || (is_wanted && props.offers(network, spec)),
                parents => parents.iter().any(is_set),
            }
        };
        let specs: Vec<_> = network.options().iter().filter(is_shown).collect();
        if specs.is_empty() && props.options.iter().all(|(of, key, _)| of != network || network.option(key).is_some()) || nothing_set && props.locked {
            return None;
        }
        let fields = specs.into_iter().map(|spec| html! { <key={spec.key}>{ field(props, network, spec, texts) }</> });
        // set through the command line, or by a newer version
        let unknown = props.options.iter().filter(|(of, key, _)| *of == network && network.option(key).is_none());
        let unknown = unknown.map(|(_, key, _)| {
            let own = key.to_owned();
            let onclick = props.on_set.reform(move |_: MouseEvent| (network, own.clone(), None));
            html! { <div><Button id={option_id(network, key)} icon={Icon::Trash} disabled={props.locked} {onclick}>{ texts.networks.remove(key) }</Button></div> }
        });
        let all_folded = network.options().iter().all(|spec| spec.folded);
        let title = if all_folded { texts.fields.more_for(network.name()) } else { texts.networks.only(network.name()) };
        Some(html! {
            <section key={network.wire()} class="card network-options" aria-label={title.clone()}>
                <h2 class="xs muted">{ title }</h2>
                <>{ for fields }</>
                { for unknown }
            </section>
        })
    });
    let (setter, is_open) = (unfolded.setter(), *unfolded);
    let (icon, words) = if is_open { (Icon::Up, texts.fields.fewer()) } else { (Icon::Down, texts.fields.more()) };
    html! {
        <>
            <PluginOptions networks={props.networks.clone()} accounts={props.accounts.clone()} options={props.options.clone()} locked={props.locked} on_set={props.on_set.clone()} />
            if has_more {
                <div class="more-options">
                    <Button id="more-options" look={Look::Quiet} {icon} title={texts.fields.more_hint()} onclick={move |_: MouseEvent| setter.set(!is_open)}>{ words }</Button>
                    if is_open { <>{ for unavailable.iter().map(|text| html! { <p class="hint">{ text }</p> }) }</> }
                </div>
            }
            <>{ for sections }</>
        </>
    }
}
