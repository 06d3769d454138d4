//! The words of approval chains, where they are made.

use domain::approval::Order;
use domain::team::Role;

use crate::chains::{Fault, Many, Template, TemplateNames};
use crate::i18n::ChainsTexts;

impl ChainsTexts {
    pub fn template(&self, template: Template) -> &'static str {
        match template {
            Template::OneApprover => self.template_one_approver(),
            Template::TwoSteps => self.template_two_steps(),
            Template::ClientSignOff => self.template_client_sign_off(),
        }
    }

    pub fn template_what(&self, template: Template) -> &'static str {
        match template {
            Template::OneApprover => self.template_what_one_approver(),
            Template::TwoSteps => self.template_what_two_steps(),
            Template::ClientSignOff => self.template_what_client_sign_off(),
        }
    }

    pub fn template_names(&self, template: Template) -> TemplateNames {
        match template {
            Template::OneApprover => TemplateNames {
                chain: self.template_one_approver_name(),
                steps: [self.template_one_approver_first_step(), ""],
            },
            Template::TwoSteps => TemplateNames {
                chain: self.template_two_steps_name(),
                steps: [self.template_two_steps_first_step(), self.template_two_steps_second_step()],
            },
            Template::ClientSignOff => TemplateNames {
                chain: self.template_client_sign_off_name(),
                steps: [self.template_client_sign_off_first_step(), self.template_client_sign_off_second_step()],
            },
        }
    }

    pub fn order(&self, order: Order) -> &'static str {
        match order {
            Order::OneByOne => self.order_one_by_one(),
            Order::AtOnce => self.order_at_once(),
        }
    }

    pub fn order_choice(&self, order: Order) -> &'static str {
        match order {
            Order::OneByOne => self.order_choice_one_by_one(),
            Order::AtOnce => self.order_choice_at_once(),
        }
    }

    pub fn of_role(&self, role: Role) -> &'static str {
        match role {
            Role::Owner => self.of_role_owner(),
            Role::Administrator => self.of_role_administrator(),
            Role::Approver => self.of_role_approver(),
            Role::Creator => self.of_role_creator(),
            Role::Viewer => self.of_role_viewer(),
            Role::Own(_) => self.of_role_own(),
            Role::Guest => self.of_role_guest(),
        }
    }

    pub fn many(&self, many: Many) -> &'static str {
        match many {
            Many::Any => self.many_any(),
            Many::All => self.many_all(),
            Many::AtLeast => self.many_at_least(),
        }
    }

    pub fn fault(&self, fault: Fault) -> &'static str {
        match fault {
            Fault::NoName => self.fault_no_name(),
            Fault::LongName => self.fault_long_name(),
            Fault::CoversNothing => self.fault_covers_nothing(),
            Fault::StepName(_) => self.fault_step_name(),
            Fault::Approvers(_) => self.fault_approvers(),
            Fault::AllWithRoles(_) => self.fault_all_with_roles(),
            Fault::AtLeast(_) => self.fault_at_least(),
            Fault::Accounts(_) => self.fault_accounts(),
            Fault::Words(_) => self.fault_words(),
            Fault::Labels(_) => self.fault_labels(),
            Fault::Deadline(_) => self.fault_deadline(),
        }
    }
}
