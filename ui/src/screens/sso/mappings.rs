//! Choosing roles, for a provider's claims and for SCIM groups.

use domain::sso::{RoleMapping, is_assignable};
use domain::team::{OwnRole, Role};
use yew::prelude::*;

use super::form::{chosen, key_of, numbered};
use crate::components::{Button, Choices, Icon, IconButton, Select, TextInput};
use crate::frame::context::use_frame;
use crate::screens::team::role_name;

/// The roles that a provider may give.
pub fn assignable(custom: &[OwnRole]) -> Vec<Role> {
    Role::ALL
        .into_iter()
        .filter(|role| is_assignable(*role))
        .chain(custom.iter().map(|own| Role::Own(own.id)))
        .collect()
}

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Of the button that adds one.
    pub id: AttrValue,
    pub mappings: Vec<RoleMapping>,
    pub roles: Vec<OwnRole>,
    pub value_label: AttrValue,
    pub hint: AttrValue,
    pub onchange: Callback<Vec<RoleMapping>>,
}

#[component]
pub fn Mappings(props: &Props) -> Html {
    let (texts, _, _) = use_frame();
    let t = &texts.sso;
    let roles = assignable(&props.roles);
    let options = numbered(roles.iter().map(|role| role_name(*role, &props.roles, &texts.team).to_string()));
    let replace = |at: usize| {
        let all = props.mappings.clone();
        props.onchange.reform(move |new: Option<RoleMapping>| {
            all.iter().take(at).chain(&new).chain(all.iter().skip(at + 1)).cloned().collect()
        })
    };
    let add = replace(props.mappings.len())
        .reform(|_: MouseEvent| Some(RoleMapping { value: String::new(), role: Role::Administrator }));
    let rows = props.mappings.iter().enumerate().map(|(at, mapping)| {
        let (role, value, all, replace) = (mapping.role, mapping.value.clone(), roles.clone(), replace(at));
        let on_value = replace.reform(move |value: String| Some(RoleMapping { value, role }));
        let on_role = replace.reform(move |key: AttrValue| {
            Some(RoleMapping { value: value.clone(), role: chosen(&all, &key).unwrap_or(role) })
        });
        html! {
            <div class="row sso-mapping" key={at}>
                <TextInput id={format!("mapping-value-{at}")} label={props.value_label.clone()} placeholder={props.value_label.clone()} value={mapping.value.clone()} oninput={on_value} />
                <Select id={format!("mapping-role-{at}")} label={AttrValue::from(t.mapping_role())} options={options.clone()} value={key_of(&roles, &role)} onchange={on_role} />
                <IconButton icon={Icon::Trash} label={format!("{}: {}", t.remove(), mapping.value)} onclick={replace.reform(|_: MouseEvent| None)} />
            </div>
        }
    });
    html! {
        <Choices class="field" label={t.mappings()}>
            <div class="stack sso-mappings">{ for rows }</div>
            <div class="row sso-add-mapping"><p class="hint">{ props.hint.clone() }</p><Button id={props.id.clone()} icon={Icon::Plus} onclick={add}>{ t.add_mapping() }</Button></div>
        </Choices>
    }
}
