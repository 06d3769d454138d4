//! Texts about options and costs.

use domain::network::cost::{Cost, Prices, dollars};
use domain::network::options::OptionViolation;

use crate::i18n::NetworksTexts;

impl NetworksTexts {
    pub fn add(&self, label: &str) -> String {
        self.add_option(label, &label.to_lowercase())
    }

    pub fn remove(&self, label: &str) -> String {
        self.remove_option(label, &label.to_lowercase())
    }

    pub fn violation(&self, violation: &OptionViolation) -> String {
        network_texts::rules(self.root().language).violation(violation)
    }

    pub fn money(&self, mills: u64) -> String {
        self.dollars(&self.root().language.digits(dollars(mills)))
    }

    pub fn prices(&self, network: &str, prices: &Prices) -> String {
        let [post, link, alt] =
            [prices.post, prices.post_with_link, prices.alt_text].map(|mills| self.money(mills.into()));
        self.price_list(network, &post, &link, &alt, prices.as_of)
    }

    /// The number of posts, then the other counts that aren't zero.
    pub fn cost_parts(&self, cost: &Cost) -> String {
        let links = (cost.with_link > 0).then(|| self.cost_links(cost.with_link));
        let alts = (cost.alt_texts > 0).then(|| self.cost_alt_texts(cost.alt_texts));
        [self.cost_posts(cost.posts)].into_iter().chain(links).chain(alts).collect::<Vec<_>>().join(", ")
    }

    /// Published and still scheduled, in mills.
    pub fn month_sum(&self, published: u64, scheduled: u64) -> String {
        match scheduled {
            0 => self.money(published),
            _ => self.spent_and_scheduled(&self.money(published), &self.money(scheduled)),
        }
    }
}
