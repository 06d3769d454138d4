//! [`connecting`], with the services of 0.5.0. Each step converts the state to its successor and back.

use contract::ApiError;
use contract::accounts::{AccountChoice, ComeBack, ConnectFlow, ConnectState};
use contract::plugin_accounts::PluginFlow;
use domain::account::Account;
use domain::id::AccountId;
use domain::network::Network;
use domain::service::Service;

use super::ways::Carrier;
use crate::screens::accounts::address::Fault;
use crate::screens::accounts::connecting;
pub use crate::screens::accounts::connecting::{Field, Form, Order, Remedy, Way, minutes_left, needs_app, remedy};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Step {
    ChooseNetwork,
    ChooseWay,
    Service { service: Service, network: Option<Network> },
    ConfirmManual { account: AccountId },
    Form { busy: bool, fault: Option<(Field, Fault)>, failure: Option<ApiError> },
    Browser { flow: ConnectFlow, finishing: bool },
    Choosing { flow: ConnectFlow, choices: Vec<AccountChoice> },
    Done { account: AccountId },
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Connect {
    pub form: Form,
    pub step: Step,
    pub current: Option<Carrier>,
    service_server: String,
    attempt: u32,
}

#[derive(Debug, Clone)]
pub enum Action {
    Choose(Network),
    ChoosePlugin(Network, String),
    PluginField(String, String),
    PluginAnswered { attempt: u32, answer: Result<PluginFlow, ApiError> },
    Carrier(Carrier),
    OrganisationApp(String),
    Back,
    Way(Way),
    Kind(String),
    Handle(String),
    Server(String),
    Password(String),
    Profile(String),
    Premium(bool),
    Inbox(bool),
    Submit,
    Failed(ApiError),
    Other(ComeBack),
    Started { attempt: u32, answer: Result<ConnectFlow, ApiError> },
    Signed { attempt: u32, answer: Result<AccountId, ApiError> },
    Progress { attempt: u32, answer: Result<ConnectState, ApiError> },
    Cancel,
}

impl Connect {
    pub fn new() -> Self {
        Self::released(connecting::Connect::new())
    }

    pub fn again(account: &Account) -> Self {
        Self::released(connecting::Connect::again(account))
    }

    pub fn change(account: &Account) -> Self {
        Self::released(connecting::Connect::change(account))
    }

    pub fn server_of(&self, service: Service) -> &str {
        if self.current == Some(Carrier::Service(service)) { &self.service_server } else { "" }
    }

    pub const fn attempt(&self) -> u32 {
        self.attempt
    }

    pub const fn flow(&self) -> Option<&ConnectFlow> {
        match &self.step {
            Step::Browser { flow, .. } | Step::Choosing { flow, .. } => Some(flow),
            _ => None,
        }
    }

    #[must_use]
    pub fn step(self, action: Action) -> (Self, Vec<Order>) {
        let (next, orders) = self.successor().step(action.successor());
        (Self::released(next), orders)
    }

    fn released(connect: connecting::Connect) -> Self {
        let connecting::Connect { form, step, current, service_server, attempt } = connect;
        Self { form, step: Step::released(step), current: current.and_then(Carrier::released), service_server, attempt }
    }

    fn successor(self) -> connecting::Connect {
        let Self { form, step, current, service_server, attempt } = self;
        let current = current.map(Carrier::successor);
        connecting::Connect { form, step: step.successor(), current, service_server, attempt }
    }
}

impl Step {
    fn released(step: connecting::Step) -> Self {
        match step {
            connecting::Step::Service { service, network } => {
                service.released().map_or(Self::ChooseWay, |service| Self::Service { service, network })
            }
            connecting::Step::ChooseNetwork => Self::ChooseNetwork,
            connecting::Step::ChooseWay => Self::ChooseWay,
            connecting::Step::ConfirmManual { account } => Self::ConfirmManual { account },
            connecting::Step::Form { busy, fault, failure } => Self::Form { busy, fault, failure },
            connecting::Step::Browser { flow, finishing } => Self::Browser { flow, finishing },
            connecting::Step::Choosing { flow, choices } => Self::Choosing { flow, choices },
            connecting::Step::Done { account } => Self::Done { account },
        }
    }

    fn successor(self) -> connecting::Step {
        match self {
            Self::Service { service, network } => connecting::Step::Service { service: service.into(), network },
            Self::ChooseNetwork => connecting::Step::ChooseNetwork,
            Self::ChooseWay => connecting::Step::ChooseWay,
            Self::ConfirmManual { account } => connecting::Step::ConfirmManual { account },
            Self::Form { busy, fault, failure } => connecting::Step::Form { busy, fault, failure },
            Self::Browser { flow, finishing } => connecting::Step::Browser { flow, finishing },
            Self::Choosing { flow, choices } => connecting::Step::Choosing { flow, choices },
            Self::Done { account } => connecting::Step::Done { account },
        }
    }
}

impl Action {
    fn successor(self) -> connecting::Action {
        match self {
            Self::Carrier(carrier) => connecting::Action::Carrier(carrier.successor()),
            Self::Choose(network) => connecting::Action::Choose(network),
            Self::ChoosePlugin(network, plugin) => connecting::Action::ChoosePlugin(network, plugin),
            Self::PluginField(key, text) => connecting::Action::PluginField(key, text),
            Self::PluginAnswered { attempt, answer } => connecting::Action::PluginAnswered { attempt, answer },
            Self::OrganisationApp(kind) => connecting::Action::OrganisationApp(kind),
            Self::Back => connecting::Action::Back,
            Self::Way(way) => connecting::Action::Way(way),
            Self::Kind(kind) => connecting::Action::Kind(kind),
            Self::Handle(text) => connecting::Action::Handle(text),
            Self::Server(text) => connecting::Action::Server(text),
            Self::Password(text) => connecting::Action::Password(text),
            Self::Profile(text) => connecting::Action::Profile(text),
            Self::Premium(premium) => connecting::Action::Premium(premium),
            Self::Inbox(asks) => connecting::Action::Inbox(asks),
            Self::Submit => connecting::Action::Submit,
            Self::Failed(error) => connecting::Action::Failed(error),
            Self::Other(come_back) => connecting::Action::Other(come_back),
            Self::Started { attempt, answer } => connecting::Action::Started { attempt, answer },
            Self::Signed { attempt, answer } => connecting::Action::Signed { attempt, answer },
            Self::Progress { attempt, answer } => connecting::Action::Progress { attempt, answer },
            Self::Cancel => connecting::Action::Cancel,
        }
    }
}
