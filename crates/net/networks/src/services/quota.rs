//! Reads the `RateLimit` and `RateLimit-Policy` headers (draft 8 of the IETF's format), which list one entry for each window.

use egress::Response;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Window {
    pub limit: u32,
    pub remaining: u32,
    pub resets_in_s: u32,
}

pub(super) fn windows(response: &Response) -> Vec<Window> {
    let joined = |name: &str| {
        response.headers.get_all(name).iter().filter_map(|value| value.to_str().ok()).collect::<Vec<_>>().join(",")
    };
    parse(&joined("ratelimit"), &joined("ratelimit-policy"))
}

fn parse(states: &str, policies: &str) -> Vec<Window> {
    fn name(entry: &str) -> Option<&str> {
        entry.split(';').next().map(str::trim)
    }
    fn number(entry: &str, prefix: &str) -> Option<u32> {
        entry.split(';').find_map(|parameter| parameter.trim().strip_prefix(prefix))?.parse().ok()
    }
    let window = |state: &str| {
        let policy = policies.split(',').find(|policy| name(policy) == name(state))?;
        Some(Window {
            limit: number(policy, "q=")?,
            remaining: number(state, "r=")?,
            resets_in_s: number(state, "t=")?,
        })
    };
    states.split(',').take(8).filter_map(window).collect()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(120), ..ProptestConfig::default() })]
        #[test]
        fn a_window_is_found_by_its_name_among_noise(numbers in any::<[u32; 3]>(), noise in "[;=\"qrt0-9 é]{0,30}") {
            let [limit, remaining, resets_in_s] = numbers;
            let states = format!("\"30d\"; r={remaining};t={resets_in_s}, {noise}");
            let policies = format!("{noise}, \"30d\";q={limit}; w=2592000");
            assert_eq!(parse(&states, &policies).first(), Some(&Window { limit, remaining, resets_in_s }));
        }
    }
}
