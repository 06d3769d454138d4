use contract::updates::UpdateFault;

use crate::i18n::UpdatesTexts;

impl UpdatesTexts {
    pub fn fault(&self, fault: UpdateFault) -> &'static str {
        match fault {
            UpdateFault::Unreachable => self.fault_unreachable(),
            UpdateFault::BadResponse => self.fault_bad_response(),
            UpdateFault::NotForThisSystem => self.fault_not_for_this_system(),
            UpdateFault::BadSignature => self.fault_bad_signature(),
            UpdateFault::Publishing => self.fault_publishing(),
            UpdateFault::NotInstalled => self.fault_not_installed(),
        }
    }
}
