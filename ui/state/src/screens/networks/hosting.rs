use crate::i18n::HostingTexts;

impl HostingTexts {
    pub fn fields(&self) -> [&'static str; 5] {
        [
            self.fields_endpoint(),
            self.fields_region(),
            self.fields_bucket_name(),
            self.fields_access_key_id(),
            self.fields_secret_access_key(),
        ]
    }
}
