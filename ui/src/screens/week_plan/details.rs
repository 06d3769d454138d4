//! What the full tiles show of their posts.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use contract::week_schedule::{GetPostDetails, PostDetails};
use domain::id::PostId;
use yew::prelude::*;

use crate::backend::use_current_query_if;

#[hook]
pub fn use_details(posts: BTreeSet<PostId>) -> Rc<BTreeMap<PostId, Rc<PostDetails>>> {
    let posts: Vec<PostId> = posts.into_iter().take(GetPostDetails::POSTS_MAX).collect();
    // the user types into these captions
    let query = use_current_query_if((!posts.is_empty()).then_some(GetPostDetails { posts }));
    let shown = use_mut_ref(BTreeMap::<PostId, Rc<PostDetails>>::new);
    use_memo(query.data, move |all| {
        let mut before = shown.take();
        let mut now = BTreeMap::new();
        for details in all.iter().flat_map(|all| all.iter()) {
            let post = details.view.post.id;
            // an unchanged tile's props then compare by address
            let unchanged = before.remove(&post).filter(|kept| **kept == *details);
            now.insert(post, unchanged.unwrap_or_else(|| Rc::new(details.clone())));
        }
        shown.borrow_mut().clone_from(&now);
        now
    })
}
